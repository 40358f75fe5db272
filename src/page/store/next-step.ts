import type { ClusterState } from '../../verdict/analysis/verdict.ts';
import type { Command } from '../../design/commands/command.ts';
import { backendsOf, etcdAccessOf, type TopologyIndex } from '../../design/graph/topology-index.ts';
import { message, type Localized } from '../../design/model/message.ts';
import type { Endpoint, LoadBalancer } from '../../design/model/topology.ts';
import { placeItem } from './place-item.ts';
import type { PaletteItem } from './session-store.ts';

/** Parts of a control plane, in the order in which a request passes them. */
export const designParts = ['endpoint', 'load-balancer', 'control-plane', 'etcd'] as const;
export type DesignPart = (typeof designParts)[number];

/** What an unfinished design needs next: a palette entry, or a command that adds all that is missing. */
export type NextStep =
  | { readonly part: NextPart; readonly item: PaletteItem; readonly command?: undefined }
  | { readonly part: NextPart | 'links'; readonly count: number; readonly command: Command };

type Intact = Pick<ClusterState, 'api'>;

/** Endpoints are optional: clients can use the address of a load balancer. */
type NextPart = Exclude<DesignPart, 'endpoint'>;

const labels = {
  etcd: { en: 'Add {count} etcd {count|member|members}' },
  links: { en: 'Add {count} {count|link|links}' },
} satisfies Readonly<Record<string, Localized>>;

/**
 * Returns whether a design has each part. Parts that it works without are left out: with a cloud
 * load balancer, for example, it needs no load balancer of its own.
 */
export function presentParts(
  index: TopologyIndex,
  intact?: Intact,
): ReadonlyMap<DesignPart, boolean> {
  const parts = new Map<DesignPart, boolean>();
  if (index.topology.endpoints.length > 0) parts.set('endpoint', true);
  if (index.loadBalancers.length > 0) parts.set('load-balancer', true);
  else if (needsLoadBalancer(index, intact)) parts.set('load-balancer', false);
  parts.set('control-plane', index.controlPlanes.length > 0);
  parts.set('etcd', index.etcdMembers.length > 0 && withoutEtcd(index).length === 0);
  return parts;
}

/**
 * Returns what the API needs before it can work, most important first. Undefined for a complete
 * design, even if it survives nothing.
 *
 * @param intact the latest verdict on the design without failures. It may be that of the design
 *   before the last edit, because a step only ever adds what is missing now.
 */
export function nextStep(index: TopologyIndex, intact?: Intact): NextStep | undefined {
  if (index.controlPlanes.length === 0) return add('control-plane');
  if (withoutEtcd(index).length > 0) return addEtcd(index);
  if (needsLoadBalancer(index, intact)) return add('load-balancer');
  const forwards = intact?.api === 'unavailable' ? missingForwards(index) : [];
  return forwards.length > 0 ? addLinks(forwards) : undefined;
}

function add(part: NextPart): NextStep {
  return { part, item: { make: 'component', kind: part } };
}

/** Only load balancers hold a VIP. Beside another endpoint, it may be the one that clients know. */
function needsLoadBalancer({ topology, loadBalancers }: TopologyIndex, intact?: Intact): boolean {
  if (loadBalancers.length > 0) return false;
  const others = topology.endpoints.filter(({ kind }) => kind !== 'vip').length;
  return others === 0 || (intact?.api === 'unavailable' && others < topology.endpoints.length);
}

function addEtcd(index: TopologyIndex): NextStep {
  const hosts = hostsWithoutMember(index);
  if (hosts.length > 0) {
    const count = hosts.length;
    const commands = hosts.map((host) => placeItem({ make: 'component', kind: 'etcd' }, { host }));
    return {
      part: 'etcd',
      count,
      command: { type: 'batch', label: message(labels.etcd, { count }), commands },
    };
  }
  const external = index.topology.etcdClusters.find(
    ({ placement, members }) => placement === 'external' && members.length > 0,
  );
  const masters = index.controlPlanes.filter((each) => etcdAccessOf(index, each) === undefined);
  return external === undefined
    ? add('etcd')
    : addLinks(masters.map(({ id }) => [id, external.id]));
}

function addLinks(ends: readonly (readonly [from: string, to: string])[]): NextStep {
  const count = ends.length;
  const commands = ends.map(([from, to]): Command => ({ type: 'connect', from, to }));
  const label = message(labels.links, { count });
  return { part: 'links', count, command: { type: 'batch', label, commands } };
}

/** The links of load balancers that forward nowhere. If there are none, those of endpoints. */
function missingForwards(index: TopologyIndex): [from: string, to: string][] {
  const linksOf = (fronts: readonly (LoadBalancer | Endpoint)[]): [string, string][] =>
    fronts
      .filter((front) => !hasTargets(index, front))
      .flatMap((front) =>
        targetsFor(index, front).map(({ id }): [string, string] => [front.id, id]),
      );
  const inside = linksOf(index.loadBalancers);
  return inside.length > 0 ? inside : linksOf(index.topology.endpoints);
}

function hasTargets(index: TopologyIndex, front: LoadBalancer | Endpoint): boolean {
  return front.kind === 'vip' || front.kind === 'kube-vip'
    ? front.members.length > 0
    : backendsOf(index, front.id).length > 0;
}

function targetsFor(
  { loadBalancers, controlPlanes }: TopologyIndex,
  { kind }: LoadBalancer | Endpoint,
): readonly { readonly id: string }[] {
  switch (kind) {
    case 'vip':
      return loadBalancers;
    case 'load-balancer':
    case 'kube-vip':
    case 'node-proxy':
      return controlPlanes;
    case 'direct':
      return controlPlanes.slice(0, 1);
    case 'cloud-lb':
    case 'external-lb':
    case 'dns':
      return loadBalancers.length > 0 ? loadBalancers : controlPlanes;
  }
}

/** Hosts whose masters need an etcd member there. */
export function hostsWithoutMember(index: TopologyIndex): readonly string[] {
  const isStacked = index.topology.etcdClusters.every(({ placement }) => placement === 'stacked');
  return isStacked ? [...new Set(withoutEtcd(index))] : [];
}

/** Hosts of the masters that reach no etcd. */
function withoutEtcd(index: TopologyIndex): readonly string[] {
  return index.controlPlanes
    .filter((master) => etcdAccessOf(index, master) === undefined)
    .map(({ host }) => host);
}
