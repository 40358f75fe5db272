import { useState, type ReactElement } from 'react';
import { zonesNamed } from '../../../advice/goal/goal.ts';
import { withPastedHosts } from '../../../advice/goal/pasted-hosts.ts';
import type { Message } from '../../../design/model/message.ts';
import { useText } from '../../platform/react/workspace.tsx';
import { useTexts } from '../../platform/react/use-texts.ts';
import { TextField } from '../../ui/text-field.tsx';
import styles from './goal.module.css';
import type { QuestionProps } from './question.tsx';
import { texts } from './texts.ts';

export interface HostListProps extends QuestionProps {
  readonly hostList: string;
  readonly onHostList: (text: string) => void;
}

/** A field for pasting the user's existing hosts. The suggested designs then use these hosts. */
export function ExistingHostsField(props: HostListProps): ReactElement {
  const { goal, onChange, hostList: text, onHostList: setText } = props;
  const t = useTexts(texts);
  const { say } = useText();
  const [hadText] = useState(text.trim() !== '');
  const [problem, setProblem] = useState<Message | null>(() => {
    const pasted = hadText ? withPastedHosts(goal, text) : undefined;
    return pasted?.ok === false ? pasted.message : null;
  });
  const applyHostList = (next: string): void => {
    setText(next);
    if (next.trim() === '') {
      setProblem(null);
      onChange({ ...goal, zones: zonesNamed(goal.zones.map(({ name }) => name)) });
      return;
    }
    const pasted = withPastedHosts(goal, next);
    setProblem(pasted.ok ? null : pasted.message);
    if (pasted.ok) onChange(pasted.goal);
  };
  return (
    <details className={styles['limits']} open={hadText}>
      <summary>{t('own.hosts')}</summary>
      <TextField
        label={t('own.list')}
        hint={t('own.listHelp')}
        error={problem === null ? undefined : say(problem)}
        rows={5}
        mono
        placeholder="ber-01  10.4.0.11  berlin"
        value={text}
        onChange={applyHostList}
      />
    </details>
  );
}
