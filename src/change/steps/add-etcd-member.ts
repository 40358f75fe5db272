import { commands, say } from '../../bundle/shell/step.ts';
import { command } from '../../format/shell.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { message } from '../../design/model/message.ts';
import type { EtcdMember, Topology } from '../../design/model/topology.ts';
import { onHost } from '../../bundle/shell/remote.ts';
import { buildSite, type SiteHost } from '../../design/site/site.ts';
import type { PlanItem } from '../change-plan.ts';
import type { PlanDraft } from '../draft.ts';
import { etcdTalk, healthOf, membersNow, peerOf } from '../etcd-session.ts';
import { withArrivals } from '../evolve.ts';
import { mainCluster } from '../same-things.ts';
import { admit, areFiltered } from './firewall-rules.ts';
import { installLine } from './install-files.ts';
import { forgetKeyItems } from './forget-key.ts';

/**
 * Adds an etcd member on its own host. It first joins as a learner and copies the data, so the
 * quorum never depends on it.
 * @param files the design whose files the host gets
 */
export function planAddEtcdMember(draft: PlanDraft, member: EtcdMember, files: Topology): void {
  const after = withArrivals(draft.now, draft.goal, [member.id]);
  const talk = etcdTalk(draft);
  const cluster = mainCluster(draft.now);
  const isLearner =
    draft.goal.etcdClusters
      .flatMap(({ members }) => members)
      .find(({ component }) => component === member.id)?.learner === true;
  const site = buildSite(indexTopology(after));
  const at = site.hostById.get(member.host);
  if (talk === undefined || cluster === undefined || at === undefined) {
    draft.adoptUnplannedChanges(after);
    return;
  }
  const peer = peerOf(draft, member, site);
  const peers = [...membersNow(draft, cluster).map((each) => peerOf(draft, each)), peer];
  const folder = draft.folderOf(files);
  const environment = `${folder}${at.folder}/etc/etcd/etcd.env`;
  const initial = peers.map(({ name, url }) => `${name}=${url}`).join(',');
  draft.add({
    kind: 'add-etcd-member',
    title: message({ en: 'Add etcd member {name}' }, { name: peer.name }),
    hosts: [member.host],
    after,
    run: [
      say(
        {
          en: '{host} needs the etcd programs in `/usr/local/bin`, in the same minor version as on the other members. `/var/lib/etcd` must be empty.',
        },
        { host: at.name },
      ),
      ...forgetKeyItems(draft, at),
      // If the installation stops, etcd does not have the member yet. Until then, it does not start.
      commands(
        command(
          'sed',
          '-i',
          '-e',
          `s|^ETCD_INITIAL_CLUSTER=.*|ETCD_INITIAL_CLUSTER=${initial}|`,
          '-e',
          's|^ETCD_INITIAL_CLUSTER_STATE=.*|ETCD_INITIAL_CLUSTER_STATE=existing|',
          environment,
        ),
        installLine(at, folder),
      ),
      ...openTo(draft, at),
      ...openFrom(draft, at),
      say({ en: 'It joins as a learner, which copies the data but does not vote yet:' }),
      talk.block(
        talk.find(peer),
        `{ [ -n "$id" ] || ${talk.insist(command('member', 'add', peer.name, '--learner', '--peer-urls', peer.url))}; }`,
        onHost(at, 'systemctl start --no-block etcd'),
      ),
      ...(isLearner
        ? []
        : [
            say({ en: 'Promote it when it has caught up:' }),
            talk.block(talk.find(peer), talk.insist('member promote $id')),
          ]),
    ],
    check: [
      say({ en: 'All members are healthy and started, and the new one is no longer a learner.' }),
      healthOf(talk, 'member list -w table'),
    ],
    undo: [
      talk.block(
        talk.find(peer),
        `{ [ -z "$id" ] || ${talk.ask('member remove $id')}; }`,
        onHost(at, 'systemctl disable --now etcd etcd-backup.timer; rm -rf /var/lib/etcd/member'),
      ),
    ],
  });
}

/**
 * Returns commands that allow traffic between members on masters and members on separate hosts,
 * which the firewall rules of the bundle block. The change lasts until the host restarts. By then,
 * all members are of one kind.
 */
function openTo(draft: PlanDraft, at: SiteHost): PlanItem[] {
  if (!areFiltered(draft)) return [];
  const lines = podHosts(draft).map((master) => admit(master, 'master', 'masters', [at]));
  return lines.length === 0
    ? []
    : [say({ en: 'Allow it in the masters’ firewall rules:' }), commands(...lines)];
}

function openFrom(draft: PlanDraft, at: SiteHost): PlanItem[] {
  const masters = podHosts(draft);
  if (!areFiltered(draft) || masters.length === 0) return [];
  return [
    say({ en: 'Allow the masters in its own rules:' }),
    commands(admit(at, 'etcd', 'etcd_members', masters)),
  ];
}

function podHosts(draft: PlanDraft): SiteHost[] {
  const hosts = draft.index.etcdMembers.filter(({ id }) => draft.pods.has(id));
  return hosts.flatMap(({ host }) => (draft.isDead(host) ? [] : (draft.at(host) ?? [])));
}
