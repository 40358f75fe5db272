import { parseDocument } from 'yaml';
import { etcdEnvPath, etcdUnitPath } from '../../bundle/etcd/etcd.ts';
import { kubeVipFile } from '../../bundle/kubernetes/kube-vip.ts';
import { initPath } from '../../bundle/kubernetes/kubeadm.ts';
import { memoizeWeak } from '../../design/model/utils/memoize.ts';
import type { ProgramOption } from '../../design/model/topology.ts';
import { withoutComments, type FileTexts } from './host-files.ts';

/**
 * This file extracts the settings that programs read from a host's files when they start. If these
 * change, the program needs a restart.
 */

interface PodSettings {
  readonly extraArgs?: readonly ProgramOption[];
}

/** The fields of kubeadm's ClusterConfiguration that end up in static pod manifests. */
export interface ControlPlaneSettings {
  readonly imageRepository?: string;
  readonly featureGates: object;
  readonly apiServer: PodSettings;
  readonly controllerManager?: PodSettings;
  readonly scheduler?: PodSettings;
  /** The settings of the stacked etcd member (`etcd.local`). */
  readonly etcd: PodSettings;
}

/**
 * Fields of ClusterConfiguration that a restart does not apply. A change of any other field
 * restarts the masters.
 */
const notInPods: ReadonlySet<string> = new Set([
  // kubeadm uses these only when it creates the cluster, a certificate or an add-on.
  'clusterName',
  'certSANs',
  'serverCertSANs',
  'peerCertSANs',
  'encryptionAlgorithm',
  'certificateValidityPeriod',
  'caCertificateValidityPeriod',
  'dns',
  'proxy',
  // kubeadm uses this feature gate only when a master joins.
  'ControlPlaneKubeletLocalMode',
  // The plan has separate steps for these.
  'kubernetesVersion',
  'controlPlaneEndpoint',
]);

function omitNonPodFields(fields: object = {}): Record<string, object | undefined> {
  return Object.fromEntries(Object.entries(fields).filter(([key]) => !notInPods.has(key)));
}

/** The ClusterConfiguration in a host's `init.yaml`. Undefined if the host is not a master. */
export function clusterConfigurationTextIn(files: FileTexts): string | undefined {
  return files[initPath]
    ?.split(/^---\n/m)
    .find((text) => /^kind: ClusterConfiguration$/m.test(text));
}

/** Parses {@link clusterConfigurationTextIn}. */
export const clusterConfigurationIn = memoizeWeak((files: FileTexts): object | undefined => {
  const text = clusterConfigurationTextIn(files);
  return text === undefined ? undefined : parseDocument(text).toJS();
});

/**
 * Returns the settings in a host's `init.yaml` whose change needs a restart of the control plane.
 * Undefined if the host is not a master.
 */
export const controlPlaneSettings = memoizeWeak(
  (files: FileTexts): ControlPlaneSettings | undefined => {
    const configuration = clusterConfigurationIn(files);
    if (configuration === undefined) return undefined;
    const fields = omitNonPodFields(configuration);
    return {
      ...fields,
      featureGates: omitNonPodFields(fields['featureGates']),
      apiServer: omitNonPodFields(fields['apiServer']),
      // Ignores `etcd.external`, because `switchEtcdServers` applies its changes.
      etcd: omitNonPodFields(omitNonPodFields(fields['etcd'])['local']),
    };
  },
);

/** Variables that etcd uses only at its first start. After that, it reads them from its data. */
const onlyAtFirstStart = /^ETCD_(?:INITIAL_(?:CLUSTER|ADVERTISE_)\w*|NAME)=/;

export function externalEtcdSettings(files: FileTexts): string[] {
  return [etcdEnvPath, etcdUnitPath]
    .flatMap((path) => withoutComments(files[path]))
    .filter((line) => !onlyAtFirstStart.test(line));
}

export function kubeVipSettings(files: FileTexts): string[] {
  return withoutComments(files[kubeVipFile]);
}

/** The extra flags of each static pod, by the name of its program. */
export function flagsByProgram(
  settings?: ControlPlaneSettings,
): [string, readonly ProgramOption[]][] {
  return Object.entries({
    'kube-apiserver': settings?.apiServer,
    'kube-controller-manager': settings?.controllerManager,
    'kube-scheduler': settings?.scheduler,
    etcd: settings?.etcd,
  }).map(([program, pod]) => [program, pod?.extraArgs ?? []]);
}
