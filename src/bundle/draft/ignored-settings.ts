import { vipHostsOf, virtualIps } from '../../design/graph/virtual-ips.ts';
import { placeholderInterface } from '../../design/model/provenance/placeholders.ts';
import { installers, type InstallerId } from '../../design/model/control-plane/installer.ts';
import { localizedTexts, message, verbatim, type Message } from '../../design/model/message.ts';
import { propertyLabels } from '../../design/model/properties/registry.ts';
import {
  hasSettingValue,
  ignoredClusterSettings,
  settingIgnoredBy,
} from '../../design/site/ignored-settings.ts';
import { usesHttpProxy } from '../../design/site/proxy.ts';
import type { SiteHost } from '../../design/site/site.ts';
import { k0sBastion } from '../distribution-configs/k0s.ts';
import { userInstallsPodNetwork } from '../distribution-configs/nodes.ts';
import type { ExportContext } from '../exporter.ts';
import { clusterEtcd } from '../kubernetes/etcd-access.ts';

const texts = localizedTexts({
  ignored: 'The {installer} files ignore these design settings: {settings}.',
  ofHosts: 'The {installer} files ignore the “{setting}” setting on {hosts}.',
  ofMany: 'The {installer} files ignore the “{setting}” setting on {count} hosts, such as {hosts}.',
  alwaysOn: '{installer} always enables these settings, regardless of the design: {settings}.',
});

const alwaysOn: Readonly<Partial<Record<InstallerId, readonly string[]>>> = {
  rke2: ['encryptSecrets'],
  talos: ['auditLog', 'encryptSecrets'],
};

const mostNames = 8;

/**
 * Returns notes that list the cluster and host settings that the files for installer `id` ignore.
 */
export function ignoredSettingNotes(id: InstallerId, context: ExportContext): Message[] {
  const { name: installer } = installers[id];
  const settings = [
    ...ignoredClusterKeys(id, context).map((key) => propertyLabels('cluster', [key])),
    ...ignoredEtcdKeys(id, context).map((key) => propertyLabels('etcd-cluster', [key])),
  ];
  const ignoredHostSettingNote = (key: string, all: readonly SiteHost[]): Message | false =>
    all.length > 0 &&
    message(all.length > mostNames ? texts.ofMany : texts.ofHosts, {
      installer,
      setting: propertyLabels('host', [key]),
      count: all.length,
      hosts: all.slice(0, mostNames).map(({ name }) => name),
    });
  const withoutKubeadm = context.site.hosts.filter(
    (at) => id !== 'kubeadm' || (at.controlPlane ?? at.worker) === undefined,
  );
  const fixed = alwaysOn[id];
  return [
    settings.length > 0 && message(texts.ignored, { installer, settings: verbatim(settings) }),
    ignoredHostSettingNote('interface', hostsWithIgnoredInterface(id, context)),
    ignoredHostSettingNote(
      'kubeadm',
      withoutKubeadm.filter(({ host }) => hasSettingValue(host.kubeadm)),
    ),
    fixed !== undefined &&
      message(texts.alwaysOn, { installer, settings: propertyLabels('cluster', fixed) }),
  ].filter((each) => each !== false);
}

function ignoredClusterKeys(
  id: InstallerId,
  { index, site, isConfigsOnly }: ExportContext,
): string[] {
  const { cluster } = index.topology;
  const inThisDesign: Readonly<Record<string, boolean>> = {
    etcdSource: site.externalClusters.length === 0,
    noProxy: !usesHttpProxy(cluster),
    sshJumpHost: id === 'k0s' && k0sBastion(cluster) === undefined,
    apiServerPort: (installers[id].fixedApiPort ?? cluster.apiServerPort) !== cluster.apiServerPort,
  };
  // Talos has no ssh, but the README of “Config files” uses it for the load balancers.
  const usesSsh = isConfigsOnly && id === 'talos' && site.loadBalancers.length > 0;
  const ignored = ignoredClusterSettings(id, cluster).filter(
    (key) => !(usesSsh && key.startsWith('ssh')),
  );
  return Object.keys(settingIgnoredBy).filter(
    (key) => ignored.includes(key) || (inThisDesign[key] === true && hasSettingValue(cluster[key])),
  );
}

function ignoredEtcdKeys(id: InstallerId, context: ExportContext): string[] {
  const { cluster: etcd } = clusterEtcd(context);
  if (id === 'kubeadm' || etcd === undefined) return [];
  const keys = ['certificateDays', ...(etcd.placement === 'external' ? ['version'] : [])];
  return keys.filter((key) => hasSettingValue(etcd[key]));
}

/**
 * Returns the hosts whose `interface` is set but has no effect. Only a VIP and the Flannel of k3s
 * use it.
 */
function hostsWithIgnoredInterface(id: InstallerId, { index, site }: ExportContext): SiteHost[] {
  const vipHolders = new Set(
    virtualIps(index).flatMap((vip) => {
      const holders = vipHostsOf(index, vip);
      if (vip.kind === 'vip' || id === 'kubeadm' || id === 'talos') return holders;
      // With the other installers, the interface takes effect only if all VIP holders have the same
      // one.
      const isCommon = new Set(holders.map((host) => host.interface)).size === 1;
      // The files of KubeKey and kubeasz never name one.
      return isCommon && !['kubekey', 'kubeasz'].includes(index.topology.cluster.installer ?? '')
        ? holders
        : [];
    }),
  );
  const hasFlannel = id === 'k3s' && !userInstallsPodNetwork(index.topology.cluster);
  return site.hosts.filter(
    ({ host, controlPlane, worker, etcd }) =>
      host.interface !== placeholderInterface &&
      !vipHolders.has(host) &&
      !(hasFlannel && (controlPlane ?? worker ?? etcd) !== undefined),
  );
}
