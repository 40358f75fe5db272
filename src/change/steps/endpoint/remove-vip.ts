import { onHost } from '../../../bundle/shell/remote.ts';
import { stepCommands, stepText } from '../../../bundle/shell/step.ts';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import { message } from '../../../design/model/message.ts';
import type { VipEndpoint } from '../../../design/model/topology.ts';
import type { PlanDraft } from '../../plan-draft.ts';
import { withoutElements } from '../../designs/intermediate-design.ts';
import { changesOnHosts } from '../../output/step-changes.ts';
import { apiRespondsCheck } from './api-responds.ts';
import { vipHolderHosts } from './endpoint-programs.ts';
import {
  askBeforeVipGoes,
  balancerStopItems,
  planBalancerStop,
} from '../load-balancers/stop-balancer.ts';

/**
 * Stops keepalived on the holders of a VIP that stay load balancers, but without any VIP. Other
 * holders get a new keepalived.conf, or leave in their own step.
 */
export function planVipRelease(draft: PlanDraft, vip: VipEndpoint): void {
  const { now, goal } = draft;
  const { components, vipsOf, endpoints } = indexTopology(goal);
  const all = vipHolderHosts(draft, now, vip.id);
  const holders = all.filter(({ loadBalancer }) => {
    const id = loadBalancer?.id ?? '';
    return components.has(id) && (vipsOf.get(id) ?? []).length === 0;
  });
  if (holders.length === 0) return;
  const stops = holders.map((at) => ({
    at,
    ...planBalancerStop(draft, now, at, 'keepalived', [vip]),
  }));
  const members = vip.members.filter((id) => holders.every((at) => at.loadBalancer?.id !== id));
  const goes = !endpoints.has(vip.id);
  draft.add({
    kind: 'remove-endpoint',
    title: message(
      { en: 'Remove the VIP {name} from {hosts}' },
      { name: vip.name, hosts: holders.map(({ name }) => name) },
    ),
    hosts: holders.map(({ host }) => host.id),
    after:
      goes && members.length === 0
        ? withoutElements(now, goal, [vip.id])
        : {
            ...now,
            endpoints: now.endpoints.map((each) =>
              each.id === vip.id ? { ...vip, members } : each,
            ),
          },
    ...(goes && { question: askBeforeVipGoes([vip]) }),
    changes: changesOnHosts(holders, ['keepalived']),
    run: stops.flatMap((stop) => balancerStopItems(stop.at, stop)),
    check: [
      stepText({ en: 'These hosts can no longer take over the VIP.' }),
      stepCommands(...stops.map(({ at, isOut }) => onHost(at, isOut))),
      ...apiRespondsCheck(draft),
    ],
    undo: stops.flatMap(({ undo }) => undo),
  });
}
