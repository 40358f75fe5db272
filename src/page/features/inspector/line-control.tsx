import type { ReactElement } from 'react';
import { domainsOfKind } from '../../../design/graph/domains.ts';
import type { FailureDomain } from '../../../design/model/topology.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { usePositionFreeIndex } from '../../platform/react/workspace.tsx';
import { useCommonFieldProps, type ControlProps } from './controls.tsx';
import { ChoiceProperty } from './fields.tsx';
import { useSilentDispatch } from './subject.ts';
import { texts } from './texts.ts';

/** The options that are no zone. An id never begins with a hyphen. */
const [unstated, toEach] = ['-', '-each'];

/** Chooses `through` or `ownLines` of a zone. A design with one zone has no links. */
export function LineControl(props: ControlProps): ReactElement | null {
  const t = useTexts(texts);
  const write = useSilentDispatch();
  const common = useCommonFieldProps(props);
  const [zone] = props.subject.elements as readonly FailureDomain[];
  const others = domainsOfKind(usePositionFreeIndex(), 'zone').filter(({ id }) => id !== zone?.id);
  if (zone === undefined || others.length === 0) return null;
  return (
    <ChoiceProperty
      {...common}
      value={zone.through ?? (zone.ownLines === true ? toEach : unstated)}
      options={[
        { value: unstated, label: t('lines.unstated') },
        { value: toEach, label: t('lines.toEach') },
        ...others.map(({ id, name }) => ({ value: id, label: t('lines.through', { name }) })),
      ]}
      write={(chosen) => {
        const through = others.find(({ id }) => id === chosen)?.id;
        const patch = { through, ownLines: chosen === toEach || undefined };
        return write({ type: 'update-element', collection: 'failureDomains', id: zone.id, patch });
      }}
    />
  );
}
