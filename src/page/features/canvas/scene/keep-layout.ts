import type { TopologyIndex } from '../../../../design/graph/topology-index.ts';
import { cardWidthOf } from '../../../../design/layout/card-width.ts';
import { layoutTopology } from '../../../../design/layout/layout-topology.ts';
import type { Layout } from '../../../../design/layout/layout.ts';
import { shownSubnetsOf } from '../../../../design/layout/shown-subnets.ts';
import type { Topology } from '../../../../design/model/topology.ts';
import { servicesOf } from '../../../../design/services/services.ts';

/** Creates a layout function that reuses the last layout if nothing relevant changed. */
export function createCachedLayouter(
  layOut: (index: TopologyIndex) => Layout = layoutTopology,
): (index: TopologyIndex) => Layout {
  let last: { readonly index: TopologyIndex; readonly layout: Layout } | undefined;
  return (index) => {
    const layout =
      last !== undefined &&
      hasSameLayout(last.index.topology, index.topology) &&
      cardWidthOf(last.index) === cardWidthOf(index) &&
      showsSameSubnets(last.index, index) &&
      showsSameServices(last.index, index)
        ? last.layout
        : layOut(index);
    last = { index, layout };
    return layout;
  };
}

/** A frame is as wide as its title, which has the subnets. */
function showsSameSubnets(a: TopologyIndex, b: TopologyIndex): boolean {
  return b.topology.failureDomains.every(
    ({ id }) => shownSubnetsOf(a, id).join() === shownSubnetsOf(b, id).join(),
  );
}

function showsSameServices(a: TopologyIndex, b: TopologyIndex): boolean {
  return listsMatch(
    servicesOf(a),
    servicesOf(b),
    (one, two) =>
      one.storedName === two.storedName &&
      one.kind === two.kind &&
      one.addresses.join() === two.addresses.join() &&
      listsMatch(one.hosts, two.hosts, () => true),
  );
}

/** Whether two designs have the same elements in the same containers. */
export function hasSameLayout(a: Topology, b: Topology): boolean {
  return (
    a.layout === b.layout &&
    listsMatch(
      a.failureDomains,
      b.failureDomains,
      (one, two) =>
        one.parent === two.parent &&
        one.kind === two.kind &&
        one.name === two.name &&
        one.through === two.through,
    ) &&
    listsMatch(
      a.hosts,
      b.hosts,
      (one, two) => one.failureDomain === two.failureDomain && one.storage === two.storage,
    ) &&
    listsMatch(
      a.components,
      b.components,
      (one, two) => one.host === two.host && one.kind === two.kind,
    ) &&
    // The rows also depend on etcd membership, and the width of an endpoint on its members and
    // links.
    listsMatch(a.etcdClusters, b.etcdClusters, (one, two) => one.members === two.members) &&
    listsMatch(a.endpoints, b.endpoints, (one, two) => one['members'] === two['members']) &&
    a.links === b.links
  );
}

function listsMatch<T extends { readonly id: string }>(
  a: readonly T[],
  b: readonly T[],
  same: (one: T, two: T) => boolean,
): boolean {
  return (
    a === b ||
    (a.length === b.length &&
      a.every((one, at) => {
        const two = b[at];
        return one === two || (two !== undefined && one.id === two.id && same(one, two));
      }))
  );
}
