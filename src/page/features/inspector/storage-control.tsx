import { useId, type ReactElement } from 'react';
import { domainsOfKind } from '../../../design/graph/domains.ts';
import { limits } from '../../../design/model/topology.ts';
import { DraftField } from '../../fields/draft-field.tsx';
import { useTexts } from '../../platform/react/use-texts.ts';
import { usePositionFreeIndex } from '../../platform/react/workspace.tsx';
import { useCommonFieldProps, useTranslateWords, type ControlProps } from './controls.tsx';
import { commonValue, useSilentDispatch } from './subject.ts';
import { texts } from './texts.ts';

/** The name of the hosts' storage, with the existing names to choose from. */
export function StorageControl(props: ControlProps): ReactElement {
  const { subject, name, property } = props;
  const t = useTexts(texts);
  const words = useTranslateWords();
  const index = usePositionFreeIndex();
  const write = useSilentDispatch();
  const list = useId();
  const { label, layout } = useCommonFieldProps(props);
  const stored = commonValue(subject, name);
  const hosts = subject.elements.map(({ id }) => String(id));
  return (
    <>
      <DraftField
        {...{ label, layout, list }}
        value={index.domains.get(String(stored ?? ''))?.name ?? ''}
        placeholder={stored === null ? t('mixed') : words(property.empty ?? '')}
        maxLength={limits.name}
        write={(typed) => write({ type: 'set-storage', hosts, name: typed })}
      />
      <datalist id={list}>
        {domainsOfKind(index, 'storage').map((each) => (
          <option key={each.id} value={each.name}>
            {each.name}
          </option>
        ))}
      </datalist>
    </>
  );
}
