import type { BundleFile } from '../../bundle/exporter.ts';
import { patchesFolderOf } from '../../bundle/kubernetes/with-kept-fields.ts';
import { linesAfterShebang } from '../../bundle/runner/runner-files.ts';
import { pipeStdinToEachHost, tryEachCommand } from '../../bundle/shell/remote.ts';
import { stepCommands, stepText } from '../../bundle/shell/step.ts';
import { groupBy } from '../../design/model/utils/group-by.ts';
import { localizedTexts, message } from '../../design/model/message.ts';
import { isOlder } from '../../design/model/releases/release.ts';
import type { Topology } from '../../design/model/topology.ts';
import type { SiteHost } from '../../design/site/site-host.ts';
import { command, hereDocument, script } from '../../format/shell.ts';
import type { ChangePlan, PlanItem } from '../change-plan.ts';
import type { KubeadmUpload, PlanDraft } from '../plan-draft.ts';
import { filesOfHost } from '../compare/host-files.ts';
import { clusterConfigurationTextIn } from '../compare/program-settings.ts';
import { livingMasters } from '../cluster-state/living-hosts.ts';
import { keepsSettingsTest } from '../steps/nodes/kubeadm-upload.ts';
import { withRunningVersions } from '../designs/running-versions.ts';
import { joinWithSpaces } from '../../report/blocks/inline.ts';

const texts = localizedTexts({
  purpose:
    'In this plan, kubeadm regenerates the static pod manifests. A dry run on each master checks whether any flags, environment variables, volumes or fields would be lost.',
  design:
    'If the output lists flags or volumes that are missing or different in the design, add them to both designs, or import the cluster again. Then create the plan again.',
  cluster:
    'If the output lists flags or volumes that are missing or different in the ConfigMap, copy them from the manifest to the ConfigMap: run `kubectl -n kube-system edit configmap kubeadm-config`. Under `apiServer`, `controllerManager`, `scheduler` or `etcd.local`, add each flag to `extraArgs` (`name` without the dashes, and `value` in quotes), and each volume to `extraVolumes` (`name`, `hostPath`, `mountPath`, `readOnly`, `pathType`).',
  oldFormat: 'Before Kubernetes {version}, a flag in `extraArgs` has the form `NAME: "VALUE"`.',
  patches:
    'You need a kubeadm patch to keep other fields, environment variables, etcd volumes, and values that differ between masters. On each master, create a directory for patches. Copy the manifest into it under the same file name, such as `kube-apiserver.yaml`. In the copy, leave only the parts that you want to keep, with the enclosing `spec` and the container’s `name`. To patch a flag, keep the whole `command`, and review it before each upgrade, because kubeadm can no longer change it. Then run `quorate edit FILE --set MASTER.kubeadm.InitConfiguration.patches.directory=FOLDER` for each master in both designs, and create the plan again.',
  image:
    'Do not patch the image of a control plane component, because that would pin its version. Instead, set its registry as `cluster.imageRegistry` in both designs, and as `imageRepository` in the ConfigMap.',
  giveUp:
    'If `--encryption-provider-config` is listed, you must keep that flag, or Secrets would become unreadable. If it is not listed, and you do not need the listed manifest edits, you can continue with `sh change.sh --from 2`. Those edits will be lost.',
  unpatched:
    'No kubeadm patches are set for the new master {name}, so this dry run uses none. To give it the same patches as the other masters, set the same patch directory for it in the target design.',
});

const manifestScriptName = 'check-manifests.sh';

const sources = import.meta.glob<string>('./*.sh', {
  query: '?raw',
  import: 'default',
  eager: true,
});

/** The first kubeadm that reads the format of the exported configuration. */
const firstReader = '1.31';

const hasOldKubeadm = ({ now }: PlanDraft): boolean =>
  isOlder(now.cluster.kubernetesVersion, firstReader);

/** One dry run of kubeadm on the masters. */
interface DryRun {
  /** `cluster` for the ConfigMap, `running` for the running design, or the folder of an upload. */
  readonly config: string;
  /** The index of the step that begins with it. If absent, it runs before the plan changes anything. */
  readonly laterStep?: number | undefined;
  /** The new master whose patches count. Otherwise each master uses its own. */
  readonly joining?: SiteHost | undefined;
  readonly options: readonly string[];
}

/** A new master has another address, and a ConfigMap cannot have one master's. */
const spareOwn = '--spare-own-address';

/**
 * Adds the checks that stop a plan before kubeadm drops an edit of the running manifests. Returns
 * the lines of their script, or undefined if kubeadm writes no manifest in this plan.
 * @param start a draft in the state before the first step
 * @param dropsOwnAddresses whether the plan drops flags with a master's own address on purpose
 */
export function planManifestChecks(
  draft: PlanDraft,
  start: PlanDraft,
  dropsOwnAddresses: boolean,
): string[] | undefined {
  const masters = livingMasters(start);
  const runs = dryRunsOf(draft, start, dropsOwnAddresses ? [spareOwn] : []);
  if (masters[0] === undefined || runs.length === 0) return undefined;
  const isOld = hasOldKubeadm(start);
  const first = runs.filter(({ laterStep }) => laterStep === undefined);
  if (first.length > 0) endPreparationWith(draft, first, masters, isOld);
  for (const [at, own] of groupBy(runs, ({ laterStep }) => laterStep))
    beginStepWith(draft, at, own, isOld);
  const designs = new Map([
    ['running', draft.installed.running],
    ...draft.uploads.map(({ files }): [string, Topology] => [
      files.folder,
      withRunningVersions(files.topology, start.now),
    ]),
  ]);
  return [
    ...linesAfterShebang(sources[`./${manifestScriptName}`]),
    `is_kept() { ${keepsSettingsTest(draft.installed.running.cluster, '"$1"')}; }`,
    'write_designs() {',
    ...Array.from(designs, ([name, design]) =>
      hereDocument(`cat >"$1/${name}.yaml"`, clusterConfigurationText(draft, design)),
    ),
    '}',
    'check_manifests',
  ];
}

/**
 * Adds dry runs to the checks of the first step. They come last, so that `--from 2` skips nothing else.
 * Only PLAN.md has `giveUp`: change.sh sees the list, and prints the half that applies.
 */
function endPreparationWith(
  { steps }: PlanDraft,
  runs: readonly DryRun[],
  masters: readonly SiteHost[],
  isOld: boolean,
): void {
  const [step] = steps;
  if (step === undefined) return;
  const added = [
    ...adviceItems(runs, masters, isOld),
    stepText(texts.giveUp),
    dryRunCommands(runs, masters),
  ];
  steps[0] = { ...step, check: [...step.check, ...added] };
}

/** Puts dry runs before the commands of the step at `at`, on the masters that the cluster has then. */
function beginStepWith(
  draft: PlanDraft,
  at: number,
  runs: readonly DryRun[],
  isOld: boolean,
): void {
  const step = draft.steps[at];
  if (step === undefined) return;
  const masters = draft.siteOf(step.topology).controlPlanes;
  const added = [...adviceItems(runs, masters, isOld), dryRunCommands(runs, masters)];
  draft.steps[at] = { ...step, run: [...added, ...step.run] };
}

export function manifestScriptFiles({ manifestScript }: ChangePlan, header: string): BundleFile[] {
  if (manifestScript === undefined) return [];
  const about =
    'Looks for flags, variables, volumes and fields that kubeadm would drop from the manifests of this master. Changes nothing, and prints no values. ' +
    'The first argument is the configuration: “cluster” for the ConfigMap, or one of the designs at the end.';
  const content = script([header, about, 'shellcheck disable=SC1112,SC2016'], manifestScript);
  return [{ path: manifestScriptName, content, mode: 0o755, syntax: 'shell' }];
}

/** Finds the configuration of each step in which kubeadm writes manifests, and later uploads. */
function dryRunsOf(draft: PlanDraft, start: PlanDraft, always: readonly string[]): DryRun[] {
  // An older kubeadm can only be asked about the design after it has been upgraded.
  const isOld = hasOldKubeadm(start);
  const ofUpload = ({ files, step }: KubeadmUpload, options: readonly string[]): DryRun => ({
    config: files.folder,
    laterStep: isOld ? step : undefined,
    options,
  });
  const writes = draft.steps.flatMap(({ kind, hosts, topology }, at): DryRun[] => {
    const joins = kind === 'add-master';
    const isRewritten = ({ host }: SiteHost): boolean => hosts.includes(host.id);
    const rewrites =
      kind === 'restart-masters' ||
      (kind === 'upgrade-kubernetes' && draft.siteOf(topology).controlPlanes.some(isRewritten));
    if (!joins && !rewrites) return [];
    const joining = joins ? draft.siteOf(topology).controlPlanes.find(isRewritten) : undefined;
    const options = joins ? [spareOwn] : always;
    const earlier = draft.uploads.filter(({ step }) => step < at);
    const upload = earlier.at(-1);
    const ifKept = upload === undefined ? [] : ['--if-kept'];
    return [
      ...(upload === undefined ? [] : [ofUpload(upload, options)]),
      // The design must know the volumes, because the step asks only for the files that it names.
      ...(upload === undefined && joins ? [{ config: 'running', options }] : []),
      ...(earlier.every(({ isOptional }) => isOptional)
        ? [{ config: 'cluster', options: [...options, ...ifKept] }]
        : []),
    ].map((run) => ({ ...run, joining }));
  });
  // An upload after the last of these steps would lose the edits at the next upgrade.
  const unused = draft.uploads.filter(({ files }) =>
    writes.every(({ config }) => config !== files.folder),
  );
  return writes.length === 0
    ? []
    : [...unused.map((upload) => ofUpload(upload, [spareOwn])), ...writes];
}

const readsConfigMap = ({ config }: DryRun): boolean => config === 'cluster';

/** Does all dry runs before it fails, so that one stop lists all losses. */
function dryRunCommands(runs: readonly DryRun[], masters: readonly SiteHost[]): PlanItem {
  const commandsOf = ({ config, joining, options }: DryRun): string[] =>
    Array.from(
      groupBy(masters, (at) => patchesFolderOf((joining ?? at).host) ?? ''),
      ([folder, hosts]) => {
        const patches = folder === '' ? [] : [`--patches=${folder}`];
        const call = command('sh', '-s', config, ...patches, ...options);
        return `${pipeStdinToEachHost(hosts, call)} <${manifestScriptName}`;
      },
    );
  return stepCommands(tryEachCommand([...new Set(runs.flatMap(commandsOf))]));
}

/** Says where each kind of edit belongs, so that kubeadm keeps it. */
function adviceItems(
  runs: readonly DryRun[],
  masters: readonly SiteHost[],
  isOld: boolean,
): PlanItem[] {
  const unpatched = masters.some(({ host }) => patchesFolderOf(host))
    ? runs.find(({ joining }) => joining && !patchesFolderOf(joining.host))?.joining
    : undefined;
  const oldFormat = isOld ? [message(texts.oldFormat, { version: firstReader })] : [];
  return [
    message(texts.purpose),
    ...(unpatched ? [message(texts.unpatched, { name: unpatched.name })] : []),
    ...(runs.every(readsConfigMap) ? [] : [message(texts.design)]),
    ...(runs.some(readsConfigMap) ? [joinWithSpaces(texts.cluster, ...oldFormat)] : []),
    message(texts.patches),
    message(texts.image),
  ].map((text) => ({ text, shown: 'on-failure' }));
}

/** The ClusterConfiguration of a design's `init.yaml`. Empty if the design has no such file. */
function clusterConfigurationText(draft: PlanDraft, design: Topology): string {
  const [text = ''] = draft
    .siteOf(design)
    .controlPlanes.flatMap(
      ({ host }) => clusterConfigurationTextIn(filesOfHost(design, host.id)) ?? [],
    );
  return text;
}
