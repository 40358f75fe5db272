/** A chooser is a menu of the page that switches one decision of a design to another option. */
import { shownFrontOf } from '../../design/commands/layers/front-names.ts';
import { indexTopology, type TopologyIndex } from '../../design/graph/topology-index.ts';
import { etcdTopologyOf } from '../../design/graph/witness.ts';
import type { Topology } from '../../design/model/topology.ts';

/**
 * The option that a design has in each chooser. Undefined if it has none, or is between two. All
 * choosers but `front` are named after the property that they set.
 */
export const optionOf = {
  installer: ({ topology }) => topology.cluster.installer ?? 'kubeadm',
  environment: ({ topology }) => topology.cluster.environment,
  software: ({ loadBalancers }) => loadBalancers[0]?.software,
  placement: (index) => {
    const { topology, controlPlanes, etcdMembers } = index;
    const members = new Set(etcdMembers.map(({ host }) => host));
    const isMixed = new Set(controlPlanes.map(({ host }) => members.has(host))).size > 1;
    const placements = topology.etcdClusters.map((each) => etcdTopologyOf(index, each)).join();
    return placements === '' || (placements === 'external' && isMixed) ? undefined : placements;
  },
  front: (index) => {
    const [endpoint, another] = index.topology.endpoints;
    if (endpoint === undefined || another !== undefined) return undefined;
    const kind = shownFrontOf(index, endpoint);
    if (kind === 'pair' && index.loadBalancers.length === 0) return undefined;
    return kind === 'dnsChecked' ? `${kind} ${index.loadBalancers.length > 0}` : kind;
  },
} satisfies Record<string, (index: TopologyIndex) => string | undefined>;

/**
 * Whether an edit changes the option of a chooser. Such an edit must keep its own undo step, because
 * switching back would undo the rest of that step too.
 */
export function isSwitchStep(before: Topology, after: Topology): boolean {
  const parts = ['cluster', 'components', 'endpoints', 'etcdClusters', 'links'] as const;
  if (parts.every((part) => before[part] === after[part])) return false;
  const [was, is] = [indexTopology(before), indexTopology(after)];
  return Object.values(optionOf).some((read) => read(was) !== read(is));
}

export type Chooser = keyof typeof optionOf;
export type PropertyChooser = Exclude<Chooser, 'front'>;
