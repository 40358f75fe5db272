import { controlPlaneBackendsOf, type Backend } from '../../../../design/graph/topology-index.ts';
import { localizedTexts, message } from '../../../../design/model/message.ts';
import { etcdTimersOf } from '../../../../design/model/default-timers.ts';
import type { SideState } from '../../verdict.ts';
import type { Interruption } from '../scenario-report.ts';
import { checkPaceOf, type CheckPace } from './backend-notice.ts';
import { nameMessage, nameListMessage } from './names.ts';
import type { Situation } from './situation.ts';

const texts = localizedTexts({
  election:
    '{cluster}: regains quorum and elects a leader (within twice the election timeout of {timeout} ms)',
  back: 'HAProxy ({balancers}) adds {masters} back after {rise} successful {rise|check|checks} (first up to {down} s apart, then {fast} s)',
  importedBack:
    'With its default settings, HAProxy ({balancers}) adds {masters} back after {rise} successful {rise|check|checks}, {down} s apart',
});

/**
 * Returns the delays until the API is back after an outage: etcd elects a leader, and HAProxy adds
 * the masters back.
 */
export function recoveryDelays(
  before: Situation,
  now: Situation,
  side: SideState,
): readonly Interruption[] {
  const hadNone = before.statesOfHostsOn(side).some(({ api }) => api === 'unavailable');
  if (!hadNone || side.api === 'unavailable') return [];
  return [...etcdElectionDelays(before, now, side), ...backendRecoveryDelays(before, now, side)];
}

function etcdElectionDelays(before: Situation, now: Situation, side: SideState): Interruption[] {
  return side.etcd.flatMap(({ cluster: id, quorum }): Interruption[] => {
    const cluster = now.index.clusters.get(id);
    const had = before
      .statesOfHostsOn(side)
      .some(({ etcd }) => etcd.some((each) => each.cluster === id && each.quorum));
    if (cluster === undefined || !quorum || had) return [];
    const { electionTimeout: timeout } = etcdTimersOf(cluster);
    return [
      {
        what: message(texts.election, { cluster: nameMessage(now.index, id), timeout }),
        takes: { min: timeout / 1000, max: (2 * timeout) / 1000 },
        affects: 'writes',
      },
    ];
  });
}

function backendRecoveryDelays(before: Situation, now: Situation, side: SideState): Interruption[] {
  const groups = new Map<string, { pace: CheckPace; balancers: string[]; masters: Set<string> }>();
  for (const id of side.servingLoadBalancers) {
    const balancer = now.index.components.get(id);
    if (balancer?.kind !== 'load-balancer' || balancer.software !== 'haproxy') continue;
    const passesCheck = (situation: Situation, { component, link }: Backend): boolean =>
      situation.linkUp(link.id) &&
      situation.canReach(id, component.id) &&
      (balancer.healthCheck === 'readyz'
        ? situation.isUsable(component.id)
        : situation.isRunning(component.id, 'kube-apiserver'));
    const back = controlPlaneBackendsOf(now.index, id).filter(
      (backend) => passesCheck(now, backend) && !passesCheck(before, backend),
    );
    if (back.length === 0) continue;
    const pace = checkPaceOf(now.index.topology, balancer);
    const key = JSON.stringify(pace);
    const group = groups.get(key) ?? { pace, balancers: [], masters: new Set() };
    group.balancers.push(id);
    for (const { component } of back) group.masters.add(component.id);
    groups.set(key, group);
  }
  return [...groups.values()].map(({ pace, balancers, masters }) => {
    const { rise, whileDown: down, fast } = pace;
    const names = {
      balancers: nameListMessage(now.index, balancers),
      masters: nameListMessage(now.index, [...masters]),
    };
    const atLeast = (rise - 1) * fast;
    return {
      what: message(pace.isImported ? texts.importedBack : texts.back, {
        ...names,
        rise,
        down,
        fast,
      }),
      takes: { min: atLeast, max: down + atLeast },
    };
  });
}
