import { indexTopology } from '../../graph/topology-index.ts';
import { groupBy } from '../../model/group-by.ts';
import { locationKey } from '../../model/location-name.ts';
import { componentKinds, type Component, type Host, type Topology } from '../../model/topology.ts';

/**
 * Maps each element id of `listed` to the id of the element in `design` that it replaces. Locations
 * match by name. Hosts match by name, then by role, so `fra-cp-01` inherits the settings of
 * `master-1`.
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
  const kindAndHostKey = ({ kind, host }: Component, topology: Topology): string =>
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
  pairBy(({ components }) => components, kindAndHostKey);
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
