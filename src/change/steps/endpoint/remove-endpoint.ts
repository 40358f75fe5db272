import { waitForVipHolders } from '../../../bundle/procedures/balancers.ts';
import { stepText, stepCommands } from '../../../bundle/shell/step.ts';
import { canonicalIp } from '../../../design/model/network/ip.ts';
import { message } from '../../../design/model/message.ts';
import type { OutsideBalancer } from '../../../design/model/load-balancing/outside-balancer.ts';
import type { KubeVipEndpoint } from '../../../design/model/topology.ts';
import { PlanDraft } from '../../plan-draft.ts';
import { withoutElements } from '../../designs/intermediate-design.ts';
import { apiRespondsCheck } from './api-responds.ts';
import {
  endpointChanges,
  vipHolderHosts,
  stopEndpoint,
  startEndpoint,
} from './endpoint-programs.ts';

/**
 * Plans the step that removes an unused kube-vip, cloud or external endpoint. For a keepalived
 * VIP, see `planVipRelease`.
 */
export function removeEndpoint(
  draft: PlanDraft,
  endpoint: KubeVipEndpoint | OutsideBalancer,
): void {
  const { now } = draft;
  const after = withoutElements(now, draft.goal, [endpoint.id]);
  const holders = vipHolderHosts(draft, now, endpoint.id);
  if (endpoint.kind === 'kube-vip' && holders.length === 0) {
    draft.adoptUnplannedChanges(after);
    return;
  }
  const isOutside = endpoint.kind !== 'kube-vip';
  const address = canonicalIp(endpoint.address);
  draft.add({
    kind: 'remove-endpoint',
    title: message({ en: 'Remove the old endpoint, {name}' }, { name: endpoint.name }),
    hosts: holders.map(({ host }) => host.id),
    after,
    changes: endpointChanges(holders, endpoint),
    ...(isOutside && { looks: true }),
    run: [
      ...(isOutside
        ? [
            stepText({
              en: 'First check the old endpoint’s metrics to confirm that no client still uses it.',
            }),
          ]
        : []),
      ...stopEndpoint(draft, now, endpoint),
    ],
    check: [
      ...(isOutside || address === undefined
        ? []
        : [
            stepText({ en: 'No master has the old VIP.' }),
            stepCommands(waitForVipHolders(0, { address, holders })),
          ]),
      ...apiRespondsCheck(draft),
    ],
    undo: isOutside
      ? [
          stepText({
            en: 'Recreate the endpoint from the old design’s files. It may get a different address.',
          }),
        ]
      : startEndpoint(draft, now, endpoint, ''),
  });
}
