import { use, type ReactElement } from 'react';
import { etcdTopologyOf } from '../../../design/graph/witness.ts';
import { installerOf } from '../../../design/model/control-plane/installer.ts';
import { localizedTexts } from '../../../design/model/message.ts';
import { usePositionFreeIndex } from '../../platform/react/workspace.tsx';
import { ChoiceControl, type ControlProps } from './controls.tsx';
import { ShownAsWord } from './fields.tsx';
import { UseSqlButton } from './use-sql-button.tsx';

const witness = localizedTexts({
  label: 'Stacked with a witness',
  note: 'on the masters in two sites, with one more member in a third site',
});

/** The chooser of etcd's topology, with the offer of an SQL database. */
export function EtcdPlacement(props: ControlProps): ReactElement {
  const index = usePositionFreeIndex();
  const clusters = props.subject.elements.flatMap(({ id }) => index.clusters.get(String(id)) ?? []);
  const hasWitness = clusters.every((each) => etcdTopologyOf(index, each) === 'witness');
  const canHaveWitness =
    index.controlPlanes.length > 0 && !installerOf(index.topology.cluster).hasOnlyStackedEtcd;
  const choices = { ...props.property.choices, ...((hasWitness || canHaveWitness) && { witness }) };
  return (
    <>
      <ChoiceControl
        {...props}
        property={{ ...props.property, choices }}
        selected={hasWitness ? 'witness' : undefined}
      />
      {use(ShownAsWord) === undefined && <UseSqlButton />}
    </>
  );
}
