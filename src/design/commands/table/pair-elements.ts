import { indexTopology } from '../../graph/topology-index.ts';
import { groupBy } from '../../model/group-by.ts';
import { locationKey } from '../../model/location-name.ts';
import { componentKinds, type Component, type Host, type Topology } from '../../model/topology.ts';

/**
 * For the ids of a list, the ids of the elements of the design that they replace. A location needs the
 * same name. A host needs only the same role, so `fra-cp-01` gets what was set for `master-1`.
 */
export function pairElements(design: Topology, listed: Topology): ReadonlyMap<string, string> {
  const pairs = new Map<string, string>();
  const taken = new Set<string>();
  const pairBy = <Element extends { readonly id: string }>(
    elements: (topology: Topology) => readonly Element[],
    keyOf: (element: Element, topology: Topology) => string,
  ): void => {
    const unpaired = elements(design).filter(({ id }) => !taken.has(id));
    const free = groupBy(unpaired, (own) => keyOf(own, design));
    for (const each of elements(listed).filter(({ id }) => !pairs.has(id))) {
      const id = free.get(keyOf(each, listed))?.shift()?.id;
      if (id === undefined) continue;
      pairs.set(each.id, id);
      taken.add(id);
    }
  };
  const [ours, theirs] = [indexTopology(design), indexTopology(listed)];
  const mainRole = ({ id }: Host, topology: Topology): string => {
    const running = (topology === design ? ours : theirs).componentsOnHost.get(id) ?? [];
    const main = ['control-plane', ...componentKinds].find((role) =>
      running.some(({ kind }) => kind === role),
    );
    return main ?? 'host';
  };
  const onHost = ({ kind, host }: Component, topology: Topology): string =>
    `${kind} ${topology === design ? host : (pairs.get(host) ?? '')}`;
  pairBy(
    ({ failureDomains }) => failureDomains,
    ({ kind, name }) => `${kind} ${locationKey(name)}`,
  );
  pairBy(
    ({ hosts }) => hosts,
    ({ name }) => name.toLowerCase(),
  );
  pairBy(({ hosts }) => hosts, mainRole);
  pairBy(({ components }) => components, onHost);
  pairBy(
    ({ components }) => components,
    ({ kind }) => kind,
  );
  pairBy(
    ({ etcdClusters }) => etcdClusters,
    () => 'etcd',
  );
  pairBy(
    ({ endpoints }) => endpoints,
    ({ kind }) => kind,
  );
  return pairs;
}
