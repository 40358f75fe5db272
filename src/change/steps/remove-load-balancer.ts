import { commands, say } from '../../bundle/shell/step.ts';
import type { LoadBalancer } from '../../design/model/topology.ts';
import { askOnce, onHost } from '../../bundle/shell/remote.ts';
import type { PlanDraft } from '../draft.ts';
import { withoutElements } from '../evolve.ts';
import { livingMaster } from '../hosts.ts';
import { balancerTitle, stopBalancer } from './add-load-balancer.ts';
import { serverOf } from './move-clients.ts';

export function removeLoadBalancer(draft: PlanDraft, balancer: LoadBalancer): void {
  const after = withoutElements(draft.now, draft.goal, [balancer.id]);
  const at = draft.at(balancer.host);
  if (at === undefined) {
    draft.adoptUnplannedChanges(after);
    return;
  }
  const master = livingMaster(draft);
  const { endpoint } = draft.site;
  const vips = draft.index.vipsOf.get(balancer.id) ?? [];
  const hasVip = vips.length > 0;
  // Clients of other endpoints have already moved.
  const isUsed = vips.some(({ id }) => draft.goal.endpoints.some((each) => each.id === id));
  draft.add({
    kind: 'remove-load-balancer',
    title: balancerTitle({ en: 'Remove' }, balancer, at),
    hosts: [balancer.host],
    after,
    away: isUsed ? [[balancer.id]] : [],
    run: [
      ...(hasVip
        ? [
            say({
              en: 'Stop keepalived first. If the VIP is here, it moves to another load balancer.',
            }),
          ]
        : []),
      commands(onHost(at, stopBalancer(balancer, hasVip))),
    ],
    check: [
      say({ en: 'The API responds at the endpoint that clients use.' }),
      // The machine where this is typed may not know the name of the API endpoint.
      ...(master === undefined || endpoint.host === undefined
        ? []
        : [commands(onHost(master, askOnce(`https://${serverOf(endpoint)}/readyz`)))]),
    ],
    undo: [
      commands(
        onHost(
          at,
          `systemctl enable --now ${balancer.software}${hasVip ? '; systemctl enable --now keepalived' : ''}`,
        ),
      ),
    ],
  });
}
