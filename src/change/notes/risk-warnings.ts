import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { message, type Localized, type Message } from '../../design/model/message.ts';
import type { ClusterHealth } from '../change-plan.ts';
import { vipHostsOf, virtualIps } from '../../design/graph/virtual-ips.ts';

const texts = {
  away: {
    en: 'The API is unavailable during this step. Choose a time when nobody needs it. Workloads keep running.',
  },
  allMembers: {
    en: 'etcd now has {voters} members and needs both for quorum. Do not end the maintenance window while etcd has exactly two members.',
  },
  noMember: {
    en: 'During this step, etcd cannot tolerate the loss of any member. Start only when all members are healthy.',
  },
  fewer: {
    en: 'During this step, etcd tolerates fewer failures than it does before the plan starts or after it ends.',
  },
  inTurns: {
    en: 'Hosts go down one at a time, and while one is down, the cluster cannot tolerate the loss of another. Start only when all hosts are healthy.',
  },
  critical: { en: 'During this step, the API depends on {hosts} staying up.' },
  newHolder: {
    en: '{hosts} can take over the VIP {address} in this step, but Quorate’s config forwards only API traffic. If your load balancers serve anything else on that address, such as an ingress, first add those config sections to the new load balancer. For HAProxy, install it on the new host, copy `/etc/haproxy/conf.d` and `/etc/default/haproxy` (if present) from a running load balancer, and restart it. For NGINX and keepalived, edit the new host’s configs in the `files-…` directories.',
  },
} satisfies Record<string, Localized>;

export interface Moments {
  /** The cluster's health before the plan's first step (`start`) and after its last (`end`). */
  readonly start: ClusterHealth;
  readonly end: ClusterHealth;
  readonly during: ClusterHealth;
  readonly after: ClusterHealth;
  /**
   * Whether hosts are down one after the other, so that `during` is the worst of several moments.
   */
  readonly inTurns: boolean;
}

/** Whether the API worked before the change but not at this moment. */
export function causesApiOutage(start: ClusterHealth, moment: ClusterHealth): boolean {
  return (
    (start.api !== 'unavailable' && moment.api === 'unavailable') ||
    (start.etcd?.quorum === true && moment.etcd?.quorum === false)
  );
}

/** Returns warnings if a state of the step is worse than the start and the end of the plan. */
export function stepRiskWarnings(index: TopologyIndex, moments: Moments): Message[] {
  const { start, end, during, after } = moments;
  if (causesApiOutage(start, during)) return [message(texts.away)];
  const voters = after.etcd?.voters ?? 0;
  const least = Math.min(start.spareMembers, end.spareMembers);
  if (voters === 2 && start.etcd?.voters !== 2 && end.etcd?.voters !== 2) {
    return [message(texts.allMembers, { voters })];
  }
  if (during.spareMembers < least) {
    return [message(during.spareMembers === 0 ? texts.noMember : texts.fewer)];
  }
  const usual = new Set([...start.critical, ...end.critical]);
  if (during.critical.every((host) => usual.has(host))) return [];
  if (moments.inTurns) return [message(texts.inTurns)];
  const hosts = during.critical.map((id) => index.hosts.get(id)?.name ?? id);
  return [message(texts.critical, { hosts })];
}

/** Warns of new holders of a running VIP. A design does not say what else that address serves. */
export function newHolderWarnings(
  running: TopologyIndex,
  before: TopologyIndex,
  after: TopologyIndex,
): Message[] {
  return virtualIps(after).flatMap((vip) => {
    const { kind, address } = vip;
    const holdersIn = (index: TopologyIndex): string[] =>
      virtualIps(index)
        .filter((each) => each.kind === kind && each.address === address)
        .flatMap((each) => vipHostsOf(index, each).map(({ id }) => id));
    const wasInUse =
      holdersIn(running).length > 0 ||
      running.loadBalancers.some(({ host }) =>
        running.hosts.get(host)?.addresses.includes(address),
      );
    const old = holdersIn(before);
    if (kind !== 'vip' || !wasInUse || old.length === 0) return [];
    const hosts = vipHostsOf(after, vip).flatMap(({ id, name }) => (old.includes(id) ? [] : name));
    return hosts.length === 0 ? [] : message(texts.newHolder, { hosts, address });
  });
}
