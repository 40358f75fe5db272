import {
  stoppedManifests,
  restartApiServers,
  allApiServersReady,
  restartApiServer,
} from '../../../bundle/procedures/restart.ts';
import { stepCommands, stepText } from '../../../bundle/shell/step.ts';
import { command } from '../../../format/shell.ts';
import { message } from '../../../design/model/message.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { onHost, loopbackEtcdUrl, onAll } from '../../../bundle/shell/remote.ts';
import { urlHost } from '../../../design/site/site.ts';
import type { PlanDraft } from '../../plan-draft.ts';
import { livingMasters } from '../../cluster-state/living-hosts.ts';
import { mainEtcdCluster } from '../../../design/diff/match-elements.ts';

const manifest = '/etc/kubernetes/manifests/kube-apiserver.yaml';

/**
 * Points every API server to the etcd members that stay, because the others can only be removed
 * afterwards. In a change from stacked to external etcd, the masters also stop depending on their
 * own members.
 */
export function switchEtcdServers(draft: PlanDraft, after: Topology): void {
  const wanted = mainEtcdCluster(draft.goal);
  const masters = livingMasters(draft);
  const staying = new Set(wanted?.members.map(({ component }) => component));
  const urls = draft.index.etcdMembers
    .filter(({ id }) => staying.has(id))
    .map(({ host }) => {
      const at = draft.siteHostOf(host);
      return `https://${urlHost(at?.address ?? at?.name ?? host)}:2379`;
    });
  if (masters.length === 0 || urls.length === 0) {
    draft.adoptUnplannedChanges(after);
    return;
  }
  const setEtcdServers = (list: string): string =>
    command(
      'sed',
      '-i',
      `s#--etcd-servers=.*#--etcd-servers=${list}#`,
      `${stoppedManifests}/kube-apiserver.yaml`,
    );
  const stacked = mainEtcdCluster(draft.now)?.placement === 'stacked';
  const port = draft.now.cluster.apiServerPort;
  const servers = urls.join(',');
  draft.add({
    kind: 'switch-etcd',
    title: stacked
      ? message({ en: 'Move the masters to the external etcd, one at a time' })
      : message({ en: 'Update the list of etcd members on every master' }),
    hosts: masters.map(({ host }) => host.id),
    after,
    away: masters.map(({ controlPlane }) => (controlPlane === undefined ? [] : [controlPlane.id])),
    run: [
      stepText({
        en: 'Each API server stops, gets the new list, and is ready again before the next one stops:',
      }),
      stepCommands(restartApiServers(masters, port, setEtcdServers(servers))),
    ],
    check: [
      stepText({ en: 'Every API server lists the new members and is ready.' }),
      stepCommands(
        onAll(masters, `sed -n "s/.*--etcd-servers=//p" ${manifest} | grep -xF "${servers}"`),
        allApiServersReady(masters, port),
      ),
    ],
    undo: stacked
      ? [
          stepText({
            en: 'While the stacked members still exist, run this on one master at a time:',
          }),
          stepCommands(
            ...masters.map((at) =>
              onHost(at, restartApiServer(at, port, setEtcdServers(loopbackEtcdUrl(at)))),
            ),
          ),
        ]
      : [
          stepText({
            en: 'Restore the previous list in the same way, while its members still exist.',
          }),
        ],
  });
}
