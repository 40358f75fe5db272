import { kubeVipManifest, onAll } from '../../../bundle/shell/remote.ts';
import { waitForVipHolders } from '../../../bundle/procedures/balancers.ts';
import { byHand, stepText, stepCommands } from '../../../bundle/shell/step.ts';
import { endpointPort } from '../../../design/graph/endpoint-target.ts';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import { canonicalIp } from '../../../design/model/network/ip.ts';
import { message } from '../../../design/model/message.ts';
import type { OutsideBalancer } from '../../../design/model/load-balancing/outside-balancer.ts';
import type { KubeVipEndpoint, Topology } from '../../../design/model/topology.ts';
import { dnsNameOrIp } from '../../../design/site/api-endpoint.ts';
import type { SiteHost } from '../../../design/site/site-host.ts';
import { PlanDraft } from '../../plan-draft.ts';
import { withAddedElements } from '../../designs/intermediate-design.ts';
import { livingMaster } from '../../cluster-state/living-hosts.ts';
import { apiRespondsCheck, waitForApiAt, apiHostAndPort } from './api-responds.ts';
import {
  endpointChanges,
  vipHolderHosts,
  startEndpoint,
  stopEndpoint,
} from './endpoint-programs.ts';

const tryByHand = {
  en: 'The design has no address for “{name}”, so the plan cannot test it. On a node, run `curl -fk https://ADDRESS:{port}/readyz` with the new endpoint’s address. Continue only if the response is `ok`.',
};

/**
 * Adds an API endpoint next to the existing one. VIPs of keepalived need no step, because the
 * installed files contain them.
 */
export function planAddEndpoint(
  draft: PlanDraft,
  endpoint: KubeVipEndpoint | OutsideBalancer,
  files: Topology,
): void {
  const after = withAddedElements(draft.now, draft.goal, [endpoint.id]);
  const title = message(
    { en: 'Add {name} alongside the current endpoint' },
    { name: endpoint.name },
  );
  const holders = vipHolderHosts(draft, after, endpoint.id);
  if (endpoint.kind === 'kube-vip' && holders.length === 0) {
    draft.adoptUnplannedChanges(after);
    return;
  }
  const master = livingMaster(draft);
  const host = dnsNameOrIp(endpoint.address);
  const port = endpointPort(indexTopology(after), endpoint);
  const address = canonicalIp(endpoint.address);
  // Whether an earlier step added this master. Its join.sh has then already started kube-vip.
  const hasJoined = (at: SiteHost): boolean =>
    draft.steps.some(({ kind, hosts }) => kind === 'add-master' && hosts.includes(at.host.id));
  const names = holders.filter(hasJoined).map(({ name }) => name);
  draft.installed.recordStart(
    'kube-vip',
    holders.map((at) => at.host.id),
  );
  draft.add({
    kind: 'add-endpoint',
    title,
    hosts: holders.map((at) => at.host.id),
    after,
    changes: endpointChanges(holders, endpoint),
    ...(holders.every(hasJoined) && { looks: true }),
    run: [
      ...(names.length === 0
        ? []
        : [
            stepText(
              {
                en: 'kube-vip has been running on {names} since joining the cluster. Rolling back this step also stops kube-vip on {names}.',
              },
              { names },
            ),
          ]),
      ...startEndpoint(draft, after, endpoint, draft.folderOf(files)),
      ...(host === undefined
        ? [byHand(tryByHand, { name: endpoint.name, port: String(port) })]
        : []),
    ],
    check:
      master === undefined || host === undefined
        ? [stepText({ en: 'This check covers only the old endpoint.' }), ...apiRespondsCheck(draft)]
        : [
            stepText({ en: 'The API responds at the new endpoint.' }),
            stepCommands(
              ...(holders.length > 0 ? [onAll(holders, `ls ${kubeVipManifest}`)] : []),
              ...(address && holders.length > 0
                ? [waitForVipHolders(1, { address, holders })]
                : []),
              waitForApiAt(master, apiHostAndPort({ host, port })),
            ),
          ],
    undo: stopEndpoint(draft, after, endpoint),
  });
}
