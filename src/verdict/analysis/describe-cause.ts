import { nameOf } from '../../design/graph/name-of.ts';
import { etcdAccessOf, type TopologyIndex } from '../../design/graph/topology-index.ts';
import {
  localizedTexts,
  message,
  type Localized,
  type Message,
} from '../../design/model/message.ts';
import { partId } from '../../design/model/ids.ts';
import { configFaultsOf } from '../conditions/stops.ts';
import { describeVipHeldTwice, describeConfigFault } from './describe-stop.ts';
import type { ClusterState, EtcdState, UnavailabilityCause } from './verdict.ts';

const causeTexts = localizedTexts({
  'no-endpoint': 'nothing responds at the address that clients use',
  'no-quorum':
    'etcd has no quorum ({up} of {voters} {voters|voter|voters} {up|is|are} up, {quorumSize} needed)',
  'voters-apart':
    'etcd has no quorum ({up} of {voters} voters are up, but fewer than {quorumSize} can reach each other)',
  'quorum-elsewhere':
    'the etcd members that have quorum are unreachable from here ({up} of {voters} {voters|voter|voters} {up|is|are} up, {reached} reachable)',
  'voters-cut-off':
    'etcd has lost quorum ({up} of {voters} voters {up|is|are} up, {reached} reachable, {quorumSize} needed)',
  'no-voters': 'etcd has no voting members',
  'no-control-plane': 'there is no usable master behind the endpoint',
  leaderless:
    'the etcd members here cannot reach the leader, and clients cannot reach any usable master',
  'no-space': 'etcd is out of space (NOSPACE alarm)',
});

/** Cause text for a VIP whose load balancer has failed, if keepalived is not set to release it. */
const keptByFailed: Localized = { en: 'a failed load balancer still holds the VIP' };

const keptByMaster: Localized = {
  en: '{name} still holds {vip} although its API server is not working',
};

/** Why the API is unavailable, as a part of a sentence. */
export function describeOutageCause(
  index: TopologyIndex,
  state: ClusterState,
  cause: UnavailabilityCause,
): Message {
  const twice = cause === 'no-endpoint' ? describeVipHeldTwice(index, state) : undefined;
  if (twice !== undefined) return twice;
  if (isVipHeldButUnusable(state, cause)) return describeUnusableVip(index, state);
  const kept = cause === 'no-control-plane' ? describeVipStuckOnMaster(index, state) : undefined;
  if (kept !== undefined) return kept;
  const isLeaderless = state.etcd.some(({ split }) =>
    split?.leaderless?.some((host) => state.up.includes(host)),
  );
  if (cause === 'no-control-plane' && isLeaderless) return message(causeTexts.leaderless);
  if (cause !== 'no-quorum') return message(causeTexts[cause]);
  const cluster = clusterWithoutQuorum(index, state);
  if (cluster === undefined) return message(causeTexts['no-voters']);
  return describeLostQuorum(cluster);
}

function describeLostQuorum(cluster: EtcdState): Message {
  const { up: reached, voters, quorumSize, split, unreachable } = cluster;
  if (unreachable !== undefined) {
    const text = causeTexts[unreachable < quorumSize ? 'voters-cut-off' : 'quorum-elsewhere'];
    const running = (split?.running ?? reached) + unreachable;
    return message(text, { up: running, voters, reached, quorumSize });
  }
  const up = split?.running ?? reached;
  if (split === undefined || up < quorumSize)
    return message(causeTexts['no-quorum'], { up, voters, quorumSize });
  return split.connected < quorumSize
    ? message(causeTexts['voters-apart'], { up, voters, quorumSize })
    : message(causeTexts['quorum-elsewhere'], { up, voters, reached });
}

/**
 * Describes a VIP that is stuck on a master with a broken API server, while other masters work.
 * Undefined if that is not the case.
 */
function describeVipStuckOnMaster(index: TopologyIndex, state: ClusterState): Message | undefined {
  if (state.usableControlPlanes.length === 0) return undefined;
  for (const { endpoint, holder, unused, forwards } of state.vipHolders) {
    const part = index.components.get(holder ?? '');
    if (part === undefined || unused === true || forwards === true) continue;
    if (part.kind === 'load-balancer' && part.software !== 'none') continue;
    return message(keptByMaster, { name: nameOf(index, part.host), vip: nameOf(index, endpoint) });
  }
  return undefined;
}

/**
 * Explains why a VIP that has a holder does not serve: a known fault of the VIP or its holder,
 * otherwise a failed load balancer.
 */
function describeUnusableVip(index: TopologyIndex, { vipHolders }: ClusterState): Message {
  const held = new Set(
    vipHolders.flatMap(({ endpoint, holder, unused }) =>
      holder === null || unused === true ? [] : [endpoint, partId(endpoint, holder)],
    ),
  );
  const stop = configFaultsOf(index).find(({ ids }) => ids.some((id) => held.has(id)));
  return stop === undefined ? message(keptByFailed) : describeConfigFault(index, stop);
}

/** Whether clients have no endpoint although a host holds the VIP. */
export function isVipHeldButUnusable(
  { vipHolders }: ClusterState,
  cause: UnavailabilityCause,
): boolean {
  const isKept = vipHolders.some(
    ({ holder, unused, forwards }) => holder !== null && !unused && !forwards,
  );
  return cause === 'no-endpoint' && isKept;
}

/**
 * Returns the etcd cluster that has lost its quorum. If there are several, prefers one that a
 * master uses.
 */
export function clusterWithoutQuorum(
  index: TopologyIndex,
  { etcd }: ClusterState,
): EtcdState | undefined {
  const lost = etcd.filter(({ quorum, voters }) => !quorum && voters > 0);
  const used = new Set(
    index.controlPlanes.flatMap((master) => etcdAccessOf(index, master)?.cluster.id ?? []),
  );
  return lost.find(({ cluster }) => used.has(cluster)) ?? lost[0];
}

/** Whether etcd has its quorum, but the masters that are up use only members that are down. */
export function mastersReachNoEtcdMember(
  index: TopologyIndex,
  { up, causes }: ClusterState,
): boolean {
  if (!causes.includes('no-control-plane')) return false;
  const isUp = ({ id }: { readonly id: string }): boolean => up.includes(id);
  const masters = index.controlPlanes.filter(isUp);
  return (
    masters.length > 0 &&
    masters.every((each) => etcdAccessOf(index, each)?.members.some(isUp) === false)
  );
}
