import { ownMemberUrl } from '../../../bundle/kubernetes/etcd-access.ts';
import {
  stoppedManifests,
  restartApiServers,
  allApiServersReady,
  restartApiServer,
} from '../../../bundle/procedures/restart.ts';
import { stepCommands, stepText } from '../../../bundle/shell/step.ts';
import { command } from '../../../format/shell.ts';
import { memberHosts } from '../../../design/graph/etcd-hosts.ts';
import { etcdAccessOf, indexTopology } from '../../../design/graph/topology-index.ts';
import { usesOwnMembers } from '../../../design/graph/witness.ts';
import { localizedTexts, message, type Localized } from '../../../design/model/message.ts';
import type { EtcdMember, Topology } from '../../../design/model/topology.ts';
import { onHost, loopbackEtcdUrl, onAll } from '../../../bundle/shell/remote.ts';
import { urlHost, type SiteHost } from '../../../design/site/site.ts';
import type { PlanItem } from '../../change-plan.ts';
import type { PlanDraft } from '../../plan-draft.ts';
import { livingMasters } from '../../cluster-state/living-hosts.ts';
import { withEtcdLinksToCluster, withTargetLinks } from '../../designs/intermediate-design.ts';
import { mainEtcdCluster } from '../../../design/diff/match-elements.ts';

const manifest = '/etc/kubernetes/manifests/kube-apiserver.yaml';

const texts = localizedTexts({
  toExternal: 'Move the masters to the external etcd, one at a time',
  update: 'Update the list of etcd members on every master',
  toOwn: 'Connect each master to its own etcd member, one at a time',
  toAll: 'Connect each master to all etcd members, one at a time',
  ownResponds: 'First check that the member on each master responds at 127.0.0.1:',
  restart:
    'The API servers restart with the new list one at a time. Each must be ready again before the next one stops:',
  check: 'Every API server lists the new members and is ready.',
  backToStacked: 'While the stacked members still exist, run this on one master at a time:',
  backInWords: 'Restore the previous list in the same way, while its members still exist.',
  back: 'Restore the previous list, one master at a time:',
});

/**
 * Points every API server to the etcd members that stay, because the others can only be removed
 * afterwards. In a change from stacked to external etcd, the masters also stop depending on their
 * own members.
 */
export function switchEtcdServers(draft: PlanDraft, after: Topology): void {
  const staying = new Set(mainEtcdCluster(draft.goal)?.members.map(({ component }) => component));
  const stacked = mainEtcdCluster(draft.now)?.placement === 'stacked';
  addSwitchStep(draft, after, {
    title: stacked ? texts.toExternal : texts.update,
    servers: clientUrls(
      draft,
      draft.index.etcdMembers.filter(({ id }) => staying.has(id)),
    ),
    undo: stacked
      ? [stepText(texts.backToStacked), restoreLists(draft, loopbackEtcdUrl)]
      : [stepText(texts.backInWords)],
  });
}

/**
 * Points masters that use only their own member to all members, if the target design does. It comes
 * before any master joins, because kubeadm gives a joining master the list that the others have.
 */
export function switchToAllMembers(draft: PlanDraft): void {
  const cluster = mainEtcdCluster(draft.now);
  if (
    cluster === undefined ||
    !usesOwnMembers(draft.index) ||
    usesOwnMembers(indexTopology(draft.goal))
  )
    return;
  addSwitchStep(draft, withEtcdLinksToCluster(draft.now, cluster), {
    title: texts.toAll,
    servers: clientUrls(
      draft,
      memberHosts(draft.index, cluster).flatMap(({ member, learner }) => (learner ? [] : member)),
    ),
    undo: [stepText(texts.back), restoreLists(draft, () => ownMemberUrl)],
  });
}

/**
 * Points each master to its own member, if the target design does. It comes after all hosts have
 * joined or left, because only then does every master have a member.
 */
export function switchToOwnMembers(draft: PlanDraft): void {
  const { index, now, goal } = draft;
  if (usesOwnMembers(index) || !usesOwnMembers(indexTopology(draft.goal))) return;
  const previousListOf = ({ controlPlane }: SiteHost): string =>
    clientUrls(draft, (controlPlane && etcdAccessOf(index, controlPlane))?.members ?? []);
  const after = withTargetLinks(now, goal, ({ kind }) => kind === 'stores-in');
  addSwitchStep(draft, after, {
    title: texts.toOwn,
    servers: ownMemberUrl,
    first: [stepText(texts.ownResponds), stepCommands(onAll(livingMasters(draft), ownMemberCheck))],
    undo: [stepText(texts.back), restoreLists(draft, previousListOf)],
  });
}

/** Asks with the API server's certificates, because an etcd installed manually may reject them there. */
const ownMemberCheck = [
  `flag() { sed -n "s/.*--etcd-$1=//p" ${manifest}; };`,
  'curl -fsS --noproxy "*" --max-time 10',
  '--cacert "$(flag cafile)" --cert "$(flag certfile)" --key "$(flag keyfile)"',
  `${ownMemberUrl}/health && echo`,
].join(' ');

interface Switch {
  readonly title: Localized;
  /** The new value of `--etcd-servers`. */
  readonly servers: string;
  readonly first?: readonly PlanItem[];
  readonly undo: readonly PlanItem[];
}

function addSwitchStep(
  draft: PlanDraft,
  after: Topology,
  { title, servers, first = [], undo }: Switch,
): void {
  const masters = livingMasters(draft);
  if (masters.length === 0 || servers === '') {
    draft.adoptUnplannedChanges(after);
    return;
  }
  const port = draft.now.cluster.apiServerPort;
  draft.add({
    kind: 'switch-etcd',
    title: message(title),
    hosts: masters.map(({ host }) => host.id),
    after,
    away: masters.map(({ controlPlane }) => (controlPlane === undefined ? [] : [controlPlane.id])),
    run: [
      ...first,
      stepText(texts.restart),
      stepCommands(restartApiServers(masters, port, setEtcdServers(servers))),
    ],
    check: [
      stepText(texts.check),
      stepCommands(
        onAll(masters, `sed -n "s/.*--etcd-servers=//p" ${manifest} | grep -xF "${servers}"`),
        allApiServersReady(masters, port),
      ),
    ],
    undo,
  });
}

function restoreLists(draft: PlanDraft, listOf: (master: SiteHost) => string): PlanItem {
  const port = draft.now.cluster.apiServerPort;
  return stepCommands(
    ...livingMasters(draft).map((at) =>
      onHost(at, restartApiServer(at, port, setEtcdServers(listOf(at)))),
    ),
  );
}

function setEtcdServers(list: string): string {
  return command(
    'sed',
    '-i',
    `s#--etcd-servers=.*#--etcd-servers=${list}#`,
    `${stoppedManifests}/kube-apiserver.yaml`,
  );
}

function clientUrls(draft: PlanDraft, members: readonly EtcdMember[]): string {
  const urls = members.map(({ host }) => {
    const at = draft.siteHostOf(host);
    return `https://${urlHost(at?.address ?? at?.name ?? host)}:2379`;
  });
  return urls.join(',');
}
