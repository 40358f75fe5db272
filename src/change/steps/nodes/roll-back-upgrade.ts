import type { BundleFile } from '../../../bundle/exporter.ts';
import { restoreScript } from '../../../bundle/etcd/restore.ts';
import { failWithMessage, shellVariablesBlock } from '../../../bundle/procedures/lost-host.ts';
import {
  allApiServersReady,
  stoppedManifests,
  waitForApiEndpoint,
} from '../../../bundle/procedures/restart.ts';
import {
  chosenSnapshot,
  isRestored,
  restoreStackedEtcd,
  stackedRestoreDryRun,
  takeSnapshot,
  type OnHosts,
} from '../../../bundle/procedures/restore-etcd.ts';
import {
  apiServersHaveVersion,
  nodesHaveVersion,
  upgradeChangeName,
} from '../../../bundle/procedures/upgrade.ts';
import { linesAfterShebang } from '../../../bundle/runner/runner-files.ts';
import { downloadCommand } from '../../../bundle/shell/downloading.ts';
import { etcdFolderOf } from '../../../bundle/shell/etcd-folder.ts';
import { nodePackagesPath } from '../../../bundle/shell/package-source.ts';
import {
  curlCheck,
  hostGroup,
  kubectl,
  onAll,
  onHost,
  pipeStdinToEachHost,
  pipeStdinToHosts,
  retryCommand,
} from '../../../bundle/shell/remote.ts';
import { closeAttempts, type WayBack } from '../../../bundle/shell/snapshots.ts';
import { stepCommands, stepText, typedOnly } from '../../../bundle/shell/step.ts';
import { localizedTexts, message, type Message } from '../../../design/model/message.ts';
import { kubeadmEtcdRelease } from '../../../design/model/releases/etcd.ts';
import { parseRelease, releaseText } from '../../../design/model/releases/release.ts';
import { usesHttpProxy } from '../../../design/site/proxy.ts';
import type { SiteHost } from '../../../design/site/site-host.ts';
import { assignment, command, script, sh } from '../../../format/shell.ts';
import type { PlanItem } from '../../change-plan.ts';
import { currentEtcdMembers } from '../../cluster-state/etcd-members.ts';
import { livingMasters } from '../../cluster-state/living-hosts.ts';
import type { PlanDraft } from '../../plan-draft.ts';

const texts = localizedTexts({
  byHand:
    'To roll back manually, restore the snapshot, reinstall the old packages on all nodes, and put the old manifests back on all masters.',
  notStacked:
    'Quorate’s rollback commands are tested only for clusters with a stacked etcd member on every master.',
  kubeVip: 'Quorate has no tested rollback commands for masters that run kube-vip.',
  noVersion:
    'There are no rollback commands, because one of the designs does not specify the full Kubernetes version.',
  severalVersions:
    'Quorate has no tested rollback commands for a plan with several upgrades, or for nodes with different versions.',
  etcdUnknown:
    'There are no rollback commands, because Quorate cannot determine which etcd versions this upgrade involves.',
  etcdChanges:
    'This upgrade takes etcd from {from} to {to}. Quorate has no tested commands for rolling back a minor version upgrade of etcd.',
  typed:
    '`change.sh --undo` never runs this rollback. Run the commands from `PLAN.md` manually, all in one shell in the plan’s directory. They also roll back the kubelets. Every master and upgraded node must be reachable. Quorate has no tested rollback for a cluster with a lost host, or for a plan that was started while another plan was half finished. If any steps after the kubelet upgrade have run, first roll those back with `--undo`.',
  choose:
    'Set `attempt` to the line number of the snapshot that you want to restore from the list. If that file is on another computer, copy it to `private/`:',
  check:
    'These commands do not stop anything. They check the snapshot, copy it to the masters, and do a dry run of the restore. Then they look for the old packages and manifests. Nodes need apt, and masters need `{restoreScript}` from “Install scripts”.',
  packages:
    'Install {old} on every upgraded node, because a kubelet must not be newer than the API servers. The nodes are not drained, and their containers may restart:',
  restore:
    'Restore the snapshot, and start the old control plane. The API will be down for a few minutes. A master that was not upgraded keeps its manifests, and etcd stays on its current patch release. If the commands stop early, fix the cause and run all of them again:',
  verify:
    'The API servers and the nodes must be back on {old}, with no node left on {release}. The last command marks the snapshots as rolled back, so that the next upgrade attempt starts afresh:',
  journal:
    'Then run `sh change.sh --undo STEP` for the kubelet upgrade step (if it has started) and then for this step, so that the plan’s journal matches the cluster.',
});

export const oldManifestsPath = 'tools/old-manifests.sh';

const sources = import.meta.glob<string>('./*.sh', {
  query: '?raw',
  import: 'default',
  eager: true,
});

export function oldManifestsFile(header: string): BundleFile {
  const lines = linesAfterShebang(sources['./old-manifests.sh']);
  const content = script([header], [assignment('stopped', stoppedManifests), ...lines]);
  return { path: oldManifestsPath, content, mode: 0o755, syntax: 'shell' };
}

/** An upgrade of the masters, before `draft` has its step. */
export interface MastersUpgrade {
  readonly release: string;
  /** The nodes whose kubelets follow. */
  readonly nodes: readonly SiteHost[];
  /** Whether it is the plan's only upgrade, and all its nodes start from the cluster's version. */
  readonly isOnly: boolean;
}

/** Says why the lab's proof of the rollback does not cover this upgrade. Undefined if it does. */
function whyNoRollback(draft: PlanDraft, upgrade: MastersUpgrade): Message | undefined {
  const masters = livingMasters(draft);
  const members = currentEtcdMembers(draft);
  const versions = [draft.now.cluster.kubernetesVersion, upgrade.release];
  if (!draft.knowsVersion || versions.some((each) => parseRelease(each)?.patch === undefined))
    return message(texts.noVersion);
  if (members.length !== masters.length || members.some(({ runs }) => runs !== 'pod'))
    return message(texts.notStacked);
  const [from, to] = versions.map(kubeadmEtcdRelease);
  if (from === undefined || to === undefined) return message(texts.etcdUnknown);
  if (from.minor !== to.minor)
    return message(texts.etcdChanges, { from: releaseText(from), to: releaseText(to) });
  if (!upgrade.isOnly) return message(texts.severalVersions);
  if (masters.some(({ mayRunKubeVip }) => mayRunKubeVip)) return message(texts.kubeVip);
  return undefined;
}

/** The rollback of an upgrade, for a person to type, or the reason why it has no commands. */
export function upgradeRollbackItems(
  draft: PlanDraft,
  upgrade: MastersUpgrade,
  { find }: WayBack,
): PlanItem[] {
  const reason = whyNoRollback(draft, upgrade);
  if (reason !== undefined) return [{ text: reason }, stepText(texts.byHand), ...find];
  return [stepText(texts.typed), ...find, ...typedOnly(rollbackItems(draft, upgrade))];
}

function rollbackItems(draft: PlanDraft, { release, nodes }: MastersUpgrade): PlanItem[] {
  const { cluster } = draft.now;
  const masters = livingMasters(draft);
  const [first] = masters;
  const running = parseRelease(cluster.kubernetesVersion);
  if (first === undefined || running === undefined) return [];
  const old = releaseText(running);
  const onMasters: OnHosts = (line) => line(hostGroup(first, masters));
  // The restore script on the masters may still list one that this plan has removed.
  const names = masters.map(({ name }) => sh(name)).join(' ');
  const packages = (...words: string[]): string =>
    downloadCommand(command('sh', '-s', ...words), usesHttpProxy(cluster));
  const manifests = (action: 'check' | 'stage'): string =>
    `${pipeStdinToHosts(masters, command('sh', '-s', action, old, release))} <${oldManifestsPath}`;
  const isChecked = `{ [ "\${checked:-}" = yes ] || ${failWithMessage('the checks have not passed')}; }`;
  const isWhole = `[ "$(cksum <${chosenSnapshot} | tr " " ,)" = "\${entry##*cksum=}" ] || ${failWithMessage('this is not the file that was logged')}`;
  // Asks the hosts, because the restored Node objects show the old version and Ready in any case.
  const runsOldKubelet = `kubelet --version | ${command('grep', '-Fw', `v${old}`)} && ${curlCheck('http://localhost:10248/healthz')}`;
  const isNew = command('grep', '-Fw', `v${release}`);
  return [
    stepText(texts.choose),
    shellVariablesBlock({ attempt: '1' }),
    stepText(texts.check, { restoreScript }),
    stepCommands(
      'checked=no',
      'entry=$(echo "$attempts" | sed -n "${attempt}p") && snapshot=${entry%% *} && ls -l "$snapshot"',
      ...masters.map((at) => `${onHost(at, takeSnapshot)} <"$snapshot"`),
      onAll(masters, isWhole),
      ...stackedRestoreDryRun(onMasters, names),
      `${pipeStdinToEachHost(nodes, packages('check-downgrade', old))} <${nodePackagesPath}`,
      manifests('check'),
      'checked=yes',
    ),
    stepText(texts.packages, { old }),
    stepCommands(
      isChecked,
      `${pipeStdinToHosts(nodes, packages('downgrade', old, 'kubeadm', 'kubelet', 'kubectl'))} <${nodePackagesPath}`,
      onAll(nodes, 'systemctl daemon-reload && systemctl restart kubelet'),
    ),
    stepText(texts.restore),
    restoreStackedEtcd(onMasters, names, {
      first: [isChecked, retryCommand(onAll(nodes, runsOldKubelet))],
      beforeStart: [manifests('stage')],
    }),
    stepText(texts.verify, { old, release }),
    stepCommands(
      onAll(masters, isRestored(etcdFolderOf(first))),
      allApiServersReady(masters, cluster.apiServerPort),
      apiServersHaveVersion(masters, cluster, old),
      waitForApiEndpoint(first),
      retryCommand(nodesHaveVersion(first, nodes, old)),
      onHost(first, `nodes=$(${kubectl} get nodes --no-headers) && ! echo "$nodes" | ${isNew}`),
      closeAttempts(upgradeChangeName(release), masters),
    ),
    stepText(texts.journal),
  ];
}
