import { uploadSettings } from '../../../bundle/procedures/upgrade.ts';
import { kubectl, onHost, retryCommand } from '../../../bundle/shell/remote.ts';
import { stepCommands, stepText } from '../../../bundle/shell/step.ts';
import { localizedTexts } from '../../../design/model/message.ts';
import { controlPlanePrograms } from '../../../design/site/extra-volumes.ts';
import type { Cluster, Topology } from '../../../design/model/topology.ts';
import type { SiteHost } from '../../../design/site/site-host.ts';
import type { PlanItem } from '../../change-plan.ts';
import type { PlanDraft } from '../../plan-draft.ts';
import { filesOfHost } from '../../compare/host-files.ts';
import { clusterConfigurationIn, controlPlaneSettings } from '../../compare/program-settings.ts';
import { describeFlags } from './describe-flags.ts';

const texts = localizedTexts({
  upload:
    'Then update the kubeadm configuration, which is used for upgrades and when masters join. Any flags that were set manually and are not in the design will be lost. A copy of the old configuration is saved in `{before}`.',
  notNeeded:
    'This update is skipped if the cluster was not installed by `setup.sh` and its configuration already has an API endpoint and the flags that the design specifies.',
});

/** Prints the settings that kubeadm keeps in the cluster. */
export const kubeadmSettings = `${kubectl} -n kube-system get configmap kubeadm-config -o jsonpath={.data.ClusterConfiguration}`;

/**
 * Returns the items that upload kubeadm's settings, if `files` change them on one of `hosts`. The
 * upload overwrites flags that were set by hand. Call it before the hosts get their files.
 */
export function planKubeadmUpload(
  draft: PlanDraft,
  files: Topology,
  hosts: readonly SiteHost[],
): Record<'run' | 'undo', PlanItem[]> {
  const master = hosts.find(
    ({ host }) =>
      draft.siteHostOf(host.id)?.controlPlane !== undefined &&
      draft.installed.changesClusterConfiguration(files, host.id),
  );
  if (master === undefined) return { run: [], undo: [] };
  const before = `${draft.filesOf(files).saved}/kubeadm-config`;
  const isOptional = changesOnlyMasterNames(draft, files, master.host.id);
  draft.uploads.push({ files: draft.filesOf(files), step: draft.steps.length, isOptional });
  const skip = `${keepsSettingsTest(files.cluster, before)} && rm ${before} || `;
  const restore = `${kubectl} -n kube-system create configmap kubeadm-config --from-file=ClusterConfiguration=${before} --dry-run=client -o yaml | ${kubectl} replace -f -`;
  return {
    run: [
      stepText(texts.upload, { before }),
      // Lists all flags, because a cluster that was installed by hand has none of Quorate's own.
      ...describeFlags(controlPlaneSettings(filesOfHost(files, master.host.id))),
      ...(isOptional ? [stepText(texts.notNeeded)] : []),
      stepCommands(
        // On a second attempt, only the earlier copy has the old settings.
        retryCommand(onHost(master, `[ -s ${before} ] || ${kubeadmSettings} >${before}`)),
        onHost(master, `${isOptional ? skip : ''}${uploadSettings}`),
      ),
    ],
    undo: [
      stepCommands(
        retryCommand(onHost(master, `[ ! -s ${before} ] || { ${restore} && rm ${before}; }`)),
      ),
    ],
  };
}

/**
 * Returns a command that succeeds if an optional upload is left out: Quorate did not install the
 * cluster, and its configuration in `file` has an endpoint and the flags of the design.
 */
export function keepsSettingsTest(cluster: Cluster, file: string): string {
  const flags = Object.values(controlPlanePrograms)
    .flatMap(({ options }) => cluster[options])
    .map(({ name, value }) => {
      const word = /^[\w./:,=-]+$/.test(value) ? value : name;
      // v1beta3 has the name and the value in one line, and v1beta4 in two.
      return `grep -A1 -wF -e ${name} ${file} | grep -qwF -e ${word}`;
    });
  return [
    '[ ! -s /etc/quorate/settings ]',
    `grep -q "^controlPlaneEndpoint: .*[0-9a-z]" ${file}`,
    ...flags,
  ].join(' && ');
}

/** Whether only the masters in `certSANs` differ. kubeadm puts a master's own names in its certificate anyway. */
function changesOnlyMasterNames(draft: PlanDraft, files: Topology, host: string): boolean {
  const designs = [draft.installed.running, draft.installed.designOn(host), files];
  const masters = new Set(
    designs
      .flatMap((design) => draft.siteOf(design).controlPlanes)
      .flatMap(({ name, addresses }) => [name, ...addresses]),
  );
  const others = (key: string, value: unknown): unknown =>
    key === 'certSANs' && Array.isArray(value)
      ? value.filter((name: string) => !masters.has(name))
      : value;
  const settings = designs.flatMap(
    (design) => clusterConfigurationIn(filesOfHost(design, host)) ?? [],
  );
  return new Set(settings.map((each) => JSON.stringify(each, others))).size === 1;
}
