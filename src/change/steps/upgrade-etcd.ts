import { say } from '../../bundle/shell/step.ts';
import { message } from '../../design/model/message.ts';
import type { Topology } from '../../design/model/topology.ts';
import { onHost, sendTo } from '../../bundle/shell/remote.ts';
import type { PlanDraft } from '../draft.ts';
import { etcdTalk, healthOf, membersNow } from '../etcd-session.ts';
import { mainCluster } from '../same-things.ts';

/**
 * Upgrades external etcd by one version. kubeadm upgrades stacked etcd together with the masters.
 */
export function upgradeEtcd(draft: PlanDraft, release: string, after: Topology): void {
  const cluster = mainCluster(draft.now);
  const talk = etcdTalk(draft);
  const members = cluster === undefined ? [] : membersNow(draft, cluster);
  if (talk === undefined || members.length === 0) {
    draft.adoptUnplannedChanges(after);
    return;
  }
  const [major, minor, patch] = release.split('.');
  const name = `etcd-v${release}-linux-amd64`;
  const healthy = talk.insist('endpoint health --cluster');
  draft.add({
    kind: 'upgrade-etcd',
    title: message({ en: 'Upgrade etcd to {release}' }, { release }),
    hosts: members.map(({ host }) => host),
    after,
    away: members.map(({ id }) => [id]),
    noReturn: true,
    run: [
      patch === undefined
        ? say(
            {
              en: 'Unpack the latest etcd {line} archive here (https://github.com/etcd-io/etcd/releases) and rename its folder to `{name}`.',
            },
            { line: `${major}.${minor}`, name },
          )
        : say(
            { en: 'Unpack `{name}.tar.gz` here (https://github.com/etcd-io/etcd/releases).' },
            { name },
          ),
      say({
        en: 'Upgrade one member at a time, the leader last, and wait each time until all are healthy again:',
      }),
      talk.block(
        ...members.flatMap(({ host }) => {
          const at = draft.at(host);
          if (at === undefined) return [];
          // Before 3.5 the archive has two programs, since then three.
          const put = `cd ${name} && install -m 755 etcd* /usr/local/bin/ && systemctl restart etcd`;
          return [`${sendTo(at, name)} && ${onHost(at, put)} && ${healthy}`];
        }),
      ),
    ],
    check: [
      say({ en: 'All members show the new version, and one is the leader.' }),
      healthOf(talk, 'endpoint status --cluster -w table'),
    ],
    undo: [
      say({
        en: 'While one member still runs the old version, you can put the old binaries back on the others. After that, only the snapshot brings the old version back.',
      }),
    ],
  });
}
