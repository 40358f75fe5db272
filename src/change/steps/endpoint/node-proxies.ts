import { stepCommands, stepText } from '../../../bundle/shell/step.ts';
import { runsNodeProxy } from '../../../design/graph/node-proxy.ts';
import { message } from '../../../design/model/message.ts';
import { nodeProxyAddress } from '../../../design/model/load-balancing/node-proxy.ts';
import type { NodeProxy } from '../../../design/model/topology.ts';
import {
  activeNodeProxyManifest,
  curlCheck,
  nodeProxyManifest,
  onHost,
  retryCommand,
  onAll,
} from '../../../bundle/shell/remote.ts';
import type { SiteHost } from '../../../design/site/site.ts';
import type { PlanDraft } from '../../plan-draft.ts';
import { changesOnHosts } from '../../output/step-changes.ts';
import { apiHostAndPort } from './api-responds.ts';

/**
 * Plans the step that starts the node-local proxies and points each worker to its own. Their files
 * are already installed.
 */
export function startNodeProxies(draft: PlanDraft): void {
  const workers = draft.site.workers.filter(
    ({ worker, host }) =>
      worker !== undefined && runsNodeProxy(draft.index, worker) && !draft.isDead(host.id),
  );
  if (workers.length === 0) return;
  const ready = `https://${nodeProxyAddress}:${draft.now.cluster.apiServerPort}/readyz`;
  const rerunInstall = (at: SiteHost): string => onHost(at, `./${at.name}/install.sh`);
  draft.add({
    kind: 'add-endpoint',
    title: message({ en: 'Start a proxy on each node' }),
    hosts: workers.map(({ host }) => host.id),
    changes: changesOnHosts(workers, [activeNodeProxyManifest, '/etc/hosts', 'kubelet']),
    run: [
      stepText({
        en: 'The kubelet starts each proxy. Once a node’s proxy responds, install.sh makes that node reach the API through it.',
      }),
      stepCommands(
        ...workers.flatMap((at) => [
          onHost(at, `cp ${nodeProxyManifest} ${activeNodeProxyManifest}`),
          retryCommand(onHost(at, curlCheck(ready))),
          rerunInstall(at),
        ]),
      ),
    ],
    check: [
      stepText({ en: 'Through each proxy, a master responds with `ok`.' }),
      stepCommands(...workers.map((at) => onHost(at, curlCheck(ready)))),
    ],
    undo: [
      stepCommands(
        ...workers.flatMap((at) => [onHost(at, `rm ${activeNodeProxyManifest}`), rerunInstall(at)]),
      ),
    ],
  });
}

/** Stops the proxies once every node uses the new endpoint. */
export function stopNodeProxies(draft: PlanDraft, { name }: NodeProxy): void {
  const withApiServer = new Set(draft.site.controlPlanes);
  const workers = draft.site.workers.filter(
    (at) => !withApiServer.has(at) && !draft.isDead(at.host.id),
  );
  if (workers.length === 0) return;
  draft.add({
    kind: 'remove-endpoint',
    title: message({ en: 'Remove the old endpoint, {name}' }, { name }),
    hosts: workers.map(({ host }) => host.id),
    changes: changesOnHosts(workers, [activeNodeProxyManifest]),
    run: [
      stepCommands(...workers.map((at) => onHost(at, `rm -f ${activeNodeProxyManifest}`))),
      stepText({
        en: 'If another tool installed the proxies, delete that tool’s proxy manifest from `/etc/kubernetes/manifests` on the workers instead.',
      }),
    ],
    check: [
      stepText({ en: 'The proxy is gone from every worker, and each worker can reach the API.' }),
      stepCommands(
        onAll(workers, `[ ! -e ${activeNodeProxyManifest} ]`),
        retryCommand(
          onAll(workers, curlCheck(`https://${apiHostAndPort(draft.site.endpoint)}/readyz`)),
        ),
      ),
    ],
    undo: [
      stepCommands(
        ...workers.map((at) => onHost(at, `cp ${nodeProxyManifest} ${activeNodeProxyManifest}`)),
      ),
    ],
  });
}
