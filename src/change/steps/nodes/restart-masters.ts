import { initPath } from '../../../bundle/kubernetes/kubeadm.ts';
import { allApiServersReady } from '../../../bundle/procedures/restart.ts';
import { rewriteControlPlane } from '../../../bundle/procedures/upgrade.ts';
import { stepCommands, stepText } from '../../../bundle/shell/step.ts';
import { message } from '../../../design/model/message.ts';
import type { ProgramOption } from '../../../design/model/topology.ts';
import { isKubeadmFlagName } from '../../../design/site/kubeadm-flags.ts';
import { onHost, onAll } from '../../../bundle/shell/remote.ts';
import { command } from '../../../format/shell.ts';
import { isPrintable } from '../../../format/text.ts';
import type { PlanDraft } from '../../plan-draft.ts';
import type { FileTexts } from '../../compare/host-files.ts';
import { livingMasters } from '../../cluster-state/living-hosts.ts';
import {
  controlPlaneSettings,
  flagsByProgram,
  type ControlPlaneSettings,
} from '../../compare/program-settings.ts';
import { mainEtcdCluster } from '../../../design/diff/match-elements.ts';
import { describeFlags } from './describe-flags.ts';

/**
 * A copy of `init.yaml` that is saved after a restart, so that the check can see that the restart
 * happened.
 */
const appliedPath = `${initPath}.applied`;

/**
 * Plans the step that applies new flags and feature gates: kubeadm rewrites the manifests on one
 * master after the other. The settings are already in its ConfigMap.
 */
export function restartMasters(draft: PlanDraft): void {
  const isStacked = mainEtcdCluster(draft.now)?.placement === 'stacked';
  // Ignores the stacked etcd settings if etcd is external by now, because the removed member needs
  // no restart.
  const settingsIn = (files: FileTexts): ControlPlaneSettings | undefined => {
    const settings = controlPlaneSettings(files);
    return isStacked ? settings : settings && { ...settings, etcd: {} };
  };
  const all = livingMasters(draft);
  const masters = all.filter(({ host }) =>
    draft.installed.needsRestart('control-plane', host.id, settingsIn),
  );
  const first = masters[0]?.host.id;
  if (first === undefined) return;
  const flags = describeFlags(
    settingsIn(draft.installed.filesOn(first)),
    settingsIn(draft.installed.filesReadBy('control-plane', first)),
  );
  const checks = masters.flatMap(({ host }) =>
    manifestChecks(
      settingsIn(draft.installed.filesReadBy('control-plane', host.id)),
      settingsIn(draft.installed.filesOn(host.id)),
    ),
  );
  // Some changes, such as kubeadm's feature gates, do not show in a manifest. The check then uses
  // the copy at `appliedPath`.
  const needsCopy = checks.length === 0;
  if (needsCopy) checks.push(`cmp ${initPath} ${appliedPath}`);
  draft.installed.recordStart(
    'control-plane',
    masters.map(({ host }) => host.id),
  );
  const port = draft.now.cluster.apiServerPort;
  const staticPodIdsOn = (host: string): string[] =>
    (draft.index.componentsOnHost.get(host) ?? []).flatMap(({ id, kind }) =>
      kind === 'control-plane' || draft.pods.has(id) ? [id] : [],
    );
  draft.add({
    kind: 'restart-masters',
    title: message({ en: 'Restart the control plane with its new settings' }),
    hosts: masters.map(({ host }) => host.id),
    away: masters.map(({ host }) => staticPodIdsOn(host.id)),
    run: [
      ...flags,
      stepText({
        en: 'Restart one master at a time, and wait each time until all are ready again. If a component fails to start, kubeadm restores the old manifest automatically.',
      }),
      stepCommands(
        ...masters.flatMap((at) => [
          allApiServersReady(all, port),
          onHost(at, rewriteControlPlane(at)),
          ...(needsCopy ? [onHost(at, `cp -p ${initPath} ${appliedPath}`)] : []),
        ]),
      ),
    ],
    check: [
      stepText({ en: 'Every master has the new settings, and its API server is ready.' }),
      stepCommands(
        ...Array.from(new Set(checks), (each) => onAll(masters, each)),
        allApiServersReady(all, port),
      ),
    ],
    undo: [
      stepText({
        en: 'kubeadm keeps the earlier manifests in `/etc/kubernetes/tmp`. Put them back into `/etc/kubernetes/manifests` on one master at a time, and wait each time until all are ready again.',
      }),
      ...(needsCopy ? [stepCommands(onAll(masters, `rm -f ${appliedPath}`))] : []),
    ],
  });
}

/**
 * Returns the strings, such as flags, that each program's static pod manifest contains with these
 * settings.
 */
function expectedInManifests(
  settings?: ControlPlaneSettings,
): ReadonlyMap<string, readonly string[]> {
  const { imageRepository } = settings ?? {};
  const flags = (options: readonly ProgramOption[]): string[] =>
    // Matches only `--name=` if the value has special characters, because kubeadm may quote it
    // differently.
    options.map(({ name, value }) => `--${name}=${/^[\w./:,=-]*$/.test(value) ? value : ''}`);
  const registry = imageRepository === undefined ? [] : [`${imageRepository}/`];
  return new Map(
    flagsByProgram(settings).map(([program, options]) => [
      program,
      [...flags(options), ...(program === 'kube-apiserver' ? registry : [])],
    ]),
  );
}

/**
 * Returns grep commands that check a master's manifests: new flags are present, and dropped flags
 * are absent, unless kubeadm sets them by default.
 */
function manifestChecks(before?: ControlPlaneSettings, after?: ControlPlaneSettings): string[] {
  const old = expectedInManifests(before);
  return [...expectedInManifests(after)].flatMap(([program, texts]) => {
    const file = `/etc/kubernetes/manifests/${program}.yaml`;
    const grepManifest = (text: string): string => command('grep', '-F', '-e', text, file);
    const known = old.get(program) ?? [];
    const gone = known.filter(
      (text) =>
        text.startsWith('--') &&
        !isKubeadmFlagName(program, text.slice(2, text.indexOf('='))) &&
        !texts.some((each) => each.startsWith(text)),
    );
    return [
      ...texts.filter((text) => !known.includes(text) && isPrintable(text)).map(grepManifest),
      ...gone.filter(isPrintable).map((text) => `! ${grepManifest(text)}`),
    ];
  });
}
