import { useId, useState, type ReactElement } from 'react';
import { domainsOfKind } from '../../../design/graph/domains.ts';
import { limits } from '../../../design/model/topology.ts';
import { useEdit } from '../../platform/react/edit.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { usePositionFreeIndex } from '../../platform/react/workspace.tsx';
import { TextField } from '../../ui/text-field.tsx';
import { useCommonFieldProps, useTranslateWords, type ControlProps } from './controls.tsx';
import { commonValue } from './subject.ts';
import { texts } from './texts.ts';

/**
 * The name of the hosts' storage, with the existing names to choose from. It is written on Enter or
 * blur, because a half-typed name would remove an array that only these hosts use.
 */
export function StorageControl(props: ControlProps): ReactElement {
  const { subject, name, property } = props;
  const t = useTexts(texts);
  const words = useTranslateWords();
  const index = usePositionFreeIndex();
  const edit = useEdit();
  const list = useId();
  const { label, hint, layout } = useCommonFieldProps(props);
  const [typed, setTyped] = useState<string>();
  const stored = commonValue(subject, name);
  const commit = (): void => {
    const hosts = subject.elements.map(({ id }) => String(id));
    if (typed !== undefined) edit({ type: 'set-storage', hosts, name: typed });
    setTyped(undefined);
  };
  return (
    <>
      <TextField
        {...{ label, hint, layout, list }}
        value={typed ?? index.domains.get(String(stored ?? ''))?.name ?? ''}
        placeholder={stored === null ? t('mixed') : words(property.empty ?? '')}
        maxLength={limits.name}
        onChange={setTyped}
        onCommit={commit}
        onCancel={typed === undefined ? undefined : () => setTyped(undefined)}
      />
      <datalist id={list}>
        {domainsOfKind(index, 'storage').map((each) => (
          <option key={each.id} value={each.name} />
        ))}
      </datalist>
    </>
  );
}
