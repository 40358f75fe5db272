import { useState, type ReactElement } from 'react';
import { type PropertyChooser } from '../../../advice/switches/choosers.ts';
import { propertySwitchCommands } from '../../../advice/switches/property-switch.ts';
import type { SwitchOption } from '../../../advice/switches/switch-options.ts';
import { asSentences } from '../../../verdict/statement/statement.ts';
import { severityOfColour } from '../../platform/react/severity-of-colour.ts';
import { useJob } from '../../platform/react/use-job.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import {
  topologyIndex,
  useDocument,
  useText,
  useWorkspace,
} from '../../platform/react/workspace.tsx';
import type { SelectOption } from '../../ui/select.tsx';
import { SeverityIcon } from '../../ui/severity-icon.tsx';
import type { ChoicePropertyProps } from './fields.tsx';
import styles from './inspector.module.css';
import { propertyValueError, useSilentDispatch, type FormSubject } from './subject.ts';
import { texts } from './texts.ts';

const choosers: Readonly<Record<string, PropertyChooser>> = {
  'cluster.installer': 'installer',
  'cluster.environment': 'environment',
  'etcd-cluster.placement': 'placement',
  'load-balancer.software': 'software',
};

/**
 * The props that make the field of a property a chooser, whose options say what else they change
 * and return as the user left them. A worker plans the options while the list is open. Undefined
 * for other properties.
 */
export function useChooser(
  subject: FormSubject,
  name: string,
  options: readonly SelectOption<string>[],
  current: unknown,
): Pick<ChoicePropertyProps<string>, 'options' | 'write' | 'loading'> | undefined {
  const t = useTexts(texts);
  const { document, session } = useWorkspace();
  const dispatch = useSilentDispatch();
  const [isOpen, setOpen] = useState(false);
  const topology = useDocument((state) => isOpen && state.topology);
  const past = useDocument((state) => isOpen && state.history.past);
  const property = choosers[`${subject.owner}.${name}`];
  const selected = subject.elements.map(({ id }) => String(id));
  const others = options.map(({ value }) => value).filter((each) => each !== current);
  const { result, error, progress } = useJob(
    'switches',
    property && topology && past
      ? { topology, past, property, options: others.join(' '), selected: selected.join(' ') }
      : null,
  );
  if (property === undefined) return undefined;
  return {
    loading: {
      onOpenChange: setOpen,
      label: t('checking'),
      isDone: (result ?? error) !== null,
      share: progress,
    },
    // Without a plan, offers no appliance or cloud load balancer, which only a plan can add.
    options: options.flatMap((option) => {
      const planned = result?.get(option.value);
      if (planned === undefined)
        return property === 'software' && propertyValueError(subject.owner, name, option.value)
          ? []
          : option;
      const isSilent = planned.effects === undefined && planned.worse === undefined;
      return isSilent ? option : { ...option, details: <SwitchDetails {...planned} /> };
    }),
    write: (option) => {
      const planned = result?.get(option);
      const index = topologyIndex(document.getState().topology);
      const commands = planned
        ? [planned.command]
        : propertySwitchCommands(index, property, option, selected);
      const refused = commands.map((each) => dispatch(each)).find(Boolean);
      if (refused === undefined && planned?.notice)
        session.getState().notify('info', planned.notice);
      return refused;
    },
  };
}

function SwitchDetails({ effects, worse }: SwitchOption): ReactElement {
  const { say } = useText();
  return (
    <>
      {worse && (
        <span className={styles['worse']}>
          <SeverityIcon severity={severityOfColour(worse.colour)} size={13} />
          {say(asSentences([worse.sentence]))}{' '}
        </span>
      )}
      {effects && say(effects)}
    </>
  );
}
