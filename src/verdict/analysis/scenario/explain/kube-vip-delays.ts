import { installedEtcdAccess } from '../../../../design/graph/embedded-etcd.ts';
import { votersOf } from '../../../../design/graph/topology-index.ts';
import { isRunningCluster } from '../../../../design/model/provenance/running-cluster.ts';
import { installerOf } from '../../../../design/model/control-plane/installer.ts';
import { etcdTimersOf, kubeVipLeaseOf } from '../../../../design/model/default-timers.ts';
import { localizedTexts, message, type Localized } from '../../../../design/model/message.ts';
import type { SideState } from '../../verdict.ts';
import type { Interruption } from '../scenario-report.ts';
import { nameMessage } from './names.ts';
import type { Situation } from './situation.ts';

const texts = localizedTexts({
  mayDrop:
    '{holder} may drop {endpoint}, because its lease renewal can hang on the failed etcd member. One of the masters then reclaims the VIP',
  untilBack: 'the time for {endpoint} to recover if {holder} drops it',
  longerLease:
    '{endpoint} takes longer to fail over if its lease is longer than the assumed {duration} s',
  restOfLease: 'any kube-vip lease time beyond the assumed {duration} s',
});

/** etcd gives up a lost write after this many seconds plus two election timeouts: `ReqTimeout`. */
const etcdRequestTimeout = 5;

/** Returns the delays of kube-vip that have no known limit. */
export function kubeVipDelays(before: Situation, now: Situation, side: SideState): Interruption[] {
  const { index } = now;
  if (installerOf(index.topology.cluster).vip !== undefined) return [];
  return side.vipHolders.flatMap(({ endpoint }) => {
    const holder = now.holderOf(side, endpoint);
    if (holder === null || index.endpoints.get(endpoint)?.kind !== 'kube-vip') return [];
    const data = {
      holder: nameMessage(index, holder),
      endpoint: nameMessage(index, endpoint),
      duration: kubeVipLeaseOf(index.topology).duration,
    };
    const delay = (what: Localized, unknown: Localized): Interruption[] => [
      { what: message(what, data), takes: null, unknown: message(unknown, data) },
    ];
    const earlier = before.sides.flatMap((each) => before.holderOf(each, endpoint) ?? []);
    if (earlier.includes(holder))
      return canRenewalHang(before, now, holder) ? delay(texts.mayDrop, texts.untilBack) : [];
    return earlier.length > 0 && isRunningCluster(index.topology)
      ? delay(texts.longerLease, texts.restOfLease)
      : [];
  });
}

/**
 * Whether a write of `holder` can hang past the renew deadline, because etcd has just lost a voter:
 * the API server used that member, or etcd's request timeout is too long for a second try.
 */
function canRenewalHang(before: Situation, now: Situation, holder: string): boolean {
  const { index } = now;
  const master = index.components.get(holder);
  const access = master?.kind === 'control-plane' ? installedEtcdAccess(index, master) : undefined;
  if (access === undefined) return false;
  const timeout = etcdRequestTimeout + (2 * etcdTimersOf(access.cluster).electionTimeout) / 1000;
  const answers = (situation: Situation, voter: string): boolean =>
    situation.isRunning(voter) && situation.canReach(holder, voter);
  return (
    (access.placement === 'external' || timeout >= kubeVipLeaseOf(index.topology).renewDeadline) &&
    votersOf(index, access.cluster).some(({ id }) => answers(before, id) && !answers(now, id))
  );
}
