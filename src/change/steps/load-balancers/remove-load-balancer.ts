import { balancerUnits } from '../../../bundle/procedures/balancers.ts';
import { stepCommands, stepText } from '../../../bundle/shell/step.ts';
import type { LoadBalancer } from '../../../design/model/topology.ts';
import { onHost } from '../../../bundle/shell/remote.ts';
import type { PlanDraft } from '../../plan-draft.ts';
import { isBalancerProgram } from '../../host-changes/host-parts.ts';
import { changesOnHosts } from '../../output/step-changes.ts';
import { askBeforeVipGoes, balancerStopItems, planBalancerStop } from './stop-balancer.ts';
import { withoutElements } from '../../designs/intermediate-design.ts';
import { balancerStepTitle } from './add-load-balancer.ts';
import { apiRespondsCheck } from '../endpoint/api-responds.ts';

export function removeLoadBalancer(draft: PlanDraft, balancer: LoadBalancer): void {
  const after = withoutElements(draft.now, draft.goal, [balancer.id]);
  const at = draft.siteHostOf(balancer.host);
  if (at === undefined) {
    draft.adoptUnplannedChanges(after);
    return;
  }
  const vips = draft.index.vipsOf.get(balancer.id) ?? [];
  const hasVip = vips.length > 0;
  const units = balancerUnits(balancer, hasVip).filter(isBalancerProgram);
  const stops = units.map((unit) => planBalancerStop(draft, draft.now, at, unit, vips));
  // Whether clients still use this load balancer: only if one of its VIPs stays. Clients of removed
  // endpoints have already moved.
  const isUsed = vips.some(({ id }) => draft.goal.endpoints.some((each) => each.id === id));
  draft.add({
    kind: 'remove-load-balancer',
    title: balancerStepTitle({ en: 'Remove' }, balancer, at),
    hosts: [balancer.host],
    after,
    away: isUsed ? [[balancer.id]] : [],
    changes: changesOnHosts([at], units),
    ...(hasVip && !isUsed && { question: askBeforeVipGoes(vips) }),
    run: [
      ...(hasVip
        ? [
            stepText({
              en: 'Stop keepalived first. If this host holds the VIP, the VIP fails over to another load balancer.',
            }),
          ]
        : []),
      ...stops.flatMap((stop) => balancerStopItems(at, stop)),
    ],
    check: [
      stepText({ en: 'The load balancer no longer serves the API.' }),
      stepCommands(...stops.map(({ isOut }) => onHost(at, isOut))),
      ...(draft.wouldServeApi(after) ? apiRespondsCheck(draft) : []),
    ],
    undo: stops.toReversed().flatMap(({ undo }) => undo),
  });
}
