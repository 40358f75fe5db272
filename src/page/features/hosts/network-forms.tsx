import { useMemo, type ReactElement, type ReactNode } from 'react';
import { addressGroups } from '../../../design/commands/elements/fill-addresses.ts';
import { networksInUse } from '../../../design/commands/elements/move-network.ts';
import type { TopologyIndex } from '../../../design/graph/topology-index.ts';
import { subnetOf } from '../../../design/graph/virtual-ips.ts';
import { isExample } from '../../../design/model/checks/example-values.ts';
import { unfilledValuesOf } from '../../../design/site/open-values.ts';
import { useTopologyIndex } from '../../platform/react/workspace.tsx';
import { AddressFillForm, type FillFormProps } from './address-fill-form.tsx';
import styles from './hosts.module.css';
import { NetworkMoveForm } from './network-move-form.tsx';
import { useHostsTable } from './table-context.ts';

type NetworkFormsProps = Omit<FillFormProps, 'isSecond'> & {
  /** Buttons at the end of the first line. */
  readonly children: ReactNode;
};

/** The top of Hosts: a field for each real network, and the form that fills in missing addresses. */
export function NetworkForms({ children, onPreview, onFilled }: NetworkFormsProps): ReactElement {
  const index = useTopologyIndex();
  const { readOnly } = useHostsTable();
  const { real, needsFilling } = useMemo(() => networkStateOf(index), [index]);
  return (
    <div className={styles['top']}>
      <div>
        {real.length > 0 && <NetworkMoveForm networks={real} onPreview={onPreview} />}
        {needsFilling && !readOnly && (
          <AddressFillForm isSecond={real.length > 0} onPreview={onPreview} onFilled={onFilled} />
        )}
      </div>
      {children}
    </div>
  );
}

/**
 * The networks in which a host has a real address, and whether an address is missing or an example
 * from outside them. An example inside them is a good guess, which its cell confirms.
 */
function networkStateOf(index: TopologyIndex) {
  const cidrOf = (address = ''): string | undefined => subnetOf(index, address)?.cidr;
  const addresses = index.topology.hosts.flatMap((host) => host.addresses);
  const cidrs = new Set(
    addresses.flatMap((each) => (isExample(index.topology, each) ? [] : (cidrOf(each) ?? []))),
  );
  const fillable = new Set(addressGroups(index, false).flatMap(({ ids }) => ids));
  return {
    real: networksInUse(index).filter(({ cidr }) => cidrs.has(cidr)),
    needsFilling: unfilledValuesOf(index).some(
      ({ what, element = '', example }) =>
        what === 'address' && fillable.has(element) && !cidrs.has(cidrOf(example) ?? ''),
    ),
  };
}
