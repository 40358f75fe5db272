import { clusterOfOwnMembers, ownMemberOf } from '../../graph/witness.ts';
import { nameInText } from '../../graph/name-of.ts';
import { etcdAccessOf, indexTopology, type TopologyIndex } from '../../graph/topology-index.ts';
import { message, type Localized, type Message, type MessageData } from '../../model/message.ts';
import type {
  Component,
  ControlPlane,
  Endpoint,
  EtcdCluster,
  LoadBalancer,
  Topology,
} from '../../model/topology.ts';
import type { Command } from '../command.ts';
import { connectionTexts as texts } from './connection-texts.ts';
import type { NewLink } from '../support/patch-elements.ts';

/** What a link between two shapes adds: a link, members of an endpoint, or a new VIP. */
export type LinkEffect =
  | { readonly kind: 'link'; readonly link: NewLink }
  | { readonly kind: 'join'; readonly endpoint: string; readonly members: readonly string[] }
  | { readonly kind: 'found-vip'; readonly members: readonly string[] };

export type ConnectionPlan =
  | { readonly ok: true; readonly connection: LinkEffect }
  /** `near`: these two kinds can be linked in general, but not this pair at the moment. */
  | { readonly ok: false; readonly reason: Message; readonly near: boolean };

export type ConnectionCheck =
  | { readonly ok: true; readonly command: Command }
  | { readonly ok: false; readonly reason: Message };

/** Whether two shapes can be connected, and if not, why and what to do instead. Changes nothing. */
export function checkConnection(topology: Topology, fromId: string, toId: string): ConnectionCheck {
  const plan = planConnection(topology, fromId, toId);
  return plan.ok
    ? { ok: true, command: { type: 'connect', from: fromId, to: toId } }
    : { ok: false, reason: plan.reason };
}

type End = Component | Endpoint | (EtcdCluster & { readonly kind?: undefined });

/**
 * Returns the only connection that fits the two ends, in either order. If an end is a host, its
 * components are tried, and exactly one pair must fit.
 */
export function planConnection(topology: Topology, fromId: string, toId: string): ConnectionPlan {
  return planIndexedConnection(indexTopology(topology), fromId, toId);
}

/** Like {@link planConnection}, but faster for many pairs of one topology. */
export function planIndexedConnection(
  index: TopologyIndex,
  fromId: string,
  toId: string,
): ConnectionPlan {
  const from = linkEndsOf(index, fromId);
  const to = linkEndsOf(index, toId);
  if (!from.ok) return from;
  if (!to.ok) return to;
  if (fromId === toId) return refusePlan(texts.itself);
  const plans = from.ends.flatMap((a) => to.ends.map((b) => planEitherDirection(index, a, b)));
  const fitting = plans.filter((plan) => plan.ok);
  const [first] = fitting;
  if (first !== undefined && fitting.length === 1) return first;
  if (first !== undefined) return refusePlan(texts.several);
  const near = plans.filter((plan) => !plan.ok && plan.near);
  return near[0] ?? plans[0] ?? refusePlan(texts.nothing);
}

type Ends = { readonly ok: true; readonly ends: readonly End[] } | Refused;
type Refused = Extract<ConnectionPlan, { ok: false }>;

function linkEndsOf(index: TopologyIndex, id: string): Ends {
  const host = index.hosts.get(id);
  if (host !== undefined) {
    const ends = index.componentsOnHost.get(id) ?? [];
    return ends.length > 0 ? { ok: true, ends } : refusePlan(texts.emptyHost, { name: host.name });
  }
  if (index.domains.has(id)) return refusePlan(texts.domain);
  const end = index.components.get(id) ?? index.endpoints.get(id) ?? index.clusters.get(id);
  return end === undefined ? refusePlan(texts.gone) : { ok: true, ends: [end as End] };
}

function planEitherDirection(index: TopologyIndex, a: End, b: End): ConnectionPlan {
  if (a.id === b.id) return refusePlan(texts.itself);
  return (
    planOneDirection(index, a, b) ?? planOneDirection(index, b, a) ?? refusePlan(texts.nothing)
  );
}

/**
 * Plans the connection from `a` to `b`. Each pair of kinds is handled in one order only, so
 * undefined means that the caller should try them swapped.
 */
function planOneDirection(index: TopologyIndex, a: End, b: End): ConnectionPlan | undefined {
  switch (a.kind) {
    case 'load-balancer':
      if (b.kind === 'control-plane') return planForwardsLink(index, a, b);
      if (b.kind === 'load-balancer') return planSharedVip(index, a, b);
      if (b.kind === 'vip') return planJoinVip(index, b, a);
      if (b.kind === 'kube-vip') return refusePlan(texts.kubeVipNeedsMaster);
      if (b.kind === 'direct') return refusePlan(texts.directToLoadBalancer);
      if (isEtcd(b)) return refusePlan(texts.etcdBehindLoadBalancer);
      return undefined;
    case 'cloud-lb':
    case 'external-lb':
    case 'dns':
      if (b.kind === 'control-plane' || b.kind === 'load-balancer')
        return planForwardsLink(index, a, b);
      if (isEtcd(b)) return refusePlan(texts.etcdBehindLoadBalancer);
      return undefined;
    case 'node-proxy':
      if (b.kind === 'control-plane') return planForwardsLink(index, a, b);
      if (b.kind === 'load-balancer') return refusePlan(texts.nodeProxyToLoadBalancer);
      if (b.kind === 'worker') return refusePlan(texts.nodeProxyOnWorker);
      return undefined;
    case 'direct':
      return b.kind === 'control-plane' ? planDirectLink(index, a, b) : undefined;
    case 'control-plane':
      if (isEtcd(b)) return planEtcdLink(index, a, b);
      if (b.kind === 'kube-vip') return planJoinVip(index, b, a);
      if (b.kind === 'vip') return refusePlan(texts.vipNeedsLoadBalancer);
      return b.kind === 'control-plane' ? refusePlan(texts.masters) : undefined;
    case 'worker':
      return refusePlan(texts.worker);
    default:
      return isEtcd(a) && isEtcd(b) ? refusePlan(texts.etcdMembers) : undefined;
  }
}

function isEtcd(end: End): end is Extract<End, { kind?: 'etcd' | undefined }> {
  return end.kind === 'etcd' || end.kind === undefined;
}

function planForwardsLink(index: TopologyIndex, from: End, to: Component): ConnectionPlan {
  const exists = (index.linksFrom.get(from.id) ?? []).some((link) => link.to === to.id);
  if (exists)
    return refuseThisPair(texts.exists, {
      from: nameInText(index, from.id),
      to: nameInText(index, to.id),
    });
  return acceptPlan({ kind: 'link', link: { kind: 'forwards', from: from.id, to: to.id } });
}

function planDirectLink(index: TopologyIndex, from: Endpoint, to: ControlPlane): ConnectionPlan {
  const [link] = index.linksFrom.get(from.id) ?? [];
  return link === undefined || link.to === to.id
    ? planForwardsLink(index, from, to)
    : refuseThisPair(texts.directTaken, {
        from: nameInText(index, from.id),
        target: nameInText(index, link.to),
      });
}

function planEtcdLink(index: TopologyIndex, from: ControlPlane, to: End): ConnectionPlan {
  const cluster = index.clusters.get(to.id) ?? index.clusterOfMember.get(to.id);
  if (cluster === undefined)
    return refuseThisPair(texts.strayMember, { to: nameInText(index, to.id) });
  if (cluster.placement === 'stacked')
    return refuseThisPair(texts.stacked, { cluster: cluster.name });
  const access = etcdAccessOf(index, from);
  if (access?.placement === 'stacked')
    return refuseThisPair(texts.ownMember, { from: nameInText(index, from.id) });
  if (access !== undefined && access.cluster.id !== cluster.id) {
    return refuseThisPair(texts.otherCluster, {
      from: nameInText(index, from.id),
      cluster: access.cluster.name,
    });
  }
  const targets = new Set((index.linksFrom.get(from.id) ?? []).map((link) => link.to));
  if (targets.has(to.id) || targets.has(cluster.id)) {
    return refuseThisPair(texts.exists, {
      from: nameInText(index, from.id),
      to: nameInText(index, to.id),
    });
  }
  const isOtherMember = to.id !== cluster.id && to.id !== ownMemberOf(index, from, cluster)?.id;
  if (isOtherMember && clusterOfOwnMembers(index) === cluster)
    return refuseThisPair(texts.oneList, {
      from: nameInText(index, from.id),
      cluster: cluster.name,
    });
  return acceptPlan({ kind: 'link', link: { kind: 'stores-in', from: from.id, to: to.id } });
}

function planJoinVip(
  index: TopologyIndex,
  endpoint: Extract<Endpoint, { members: string[] }>,
  member: Component,
): ConnectionPlan {
  return endpoint.members.includes(member.id)
    ? refuseThisPair(texts.exists, { from: nameInText(index, member.id), to: endpoint.name })
    : acceptPlan({ kind: 'join', endpoint: endpoint.id, members: [member.id] });
}

/**
 * A VRRP link between two load balancers puts both into one VIP: the VIP of either, otherwise the
 * only empty VIP, otherwise a new one.
 */
function planSharedVip(index: TopologyIndex, a: LoadBalancer, b: LoadBalancer): ConnectionPlan {
  const ofA = index.vipsOf.get(a.id) ?? [];
  const ofB = index.vipsOf.get(b.id) ?? [];
  if (ofA.some((vip) => ofB.includes(vip))) {
    return refuseThisPair(texts.exists, {
      from: nameInText(index, a.id),
      to: nameInText(index, b.id),
    });
  }
  const [held, ...more] = [...ofA, ...ofB];
  if (more.length > 0)
    return refuseThisPair(texts.differentVips, {
      from: nameInText(index, a.id),
      to: nameInText(index, b.id),
    });
  if (held !== undefined) {
    const joins = held.members.includes(a.id) ? b.id : a.id;
    return acceptPlan({ kind: 'join', endpoint: held.id, members: [joins] });
  }
  const [empty, ...others] = index.topology.endpoints.filter(
    (endpoint) => endpoint.kind === 'vip' && endpoint.members.length === 0,
  );
  return empty !== undefined && others.length === 0
    ? acceptPlan({ kind: 'join', endpoint: empty.id, members: [a.id, b.id] })
    : acceptPlan({ kind: 'found-vip', members: [a.id, b.id] });
}

function acceptPlan(connection: LinkEffect): ConnectionPlan {
  return { ok: true, connection };
}

function refusePlan(text: Localized, data?: MessageData): Refused {
  return { ok: false, near: false, reason: message(text, data) };
}

function refuseThisPair(text: Localized, data?: MessageData): Refused {
  return { ok: false, near: true, reason: message(text, data) };
}
