/** What the installer does, and the README of “Config files” leaves to its reader. */
import { isPlainKubeadm } from '../../design/model/installer.ts';
import { joinWithAnd } from '../../design/model/join-list.ts';
import { localizedTexts, message } from '../../design/model/message.ts';
import { imageRegistry } from '../../design/site/images.ts';
import { locationLabels } from '../../design/site/location-labels.ts';
import { configuredMirrorUrl } from '../../design/site/package-source.ts';
import { describeLoginFor } from '../distribution-configs/host-check-steps.ts';
import { missingLabelNotes } from '../closing/missing-labels.ts';
import { inlineCode, joinWithSpaces, type Inline } from '../../report/blocks/inline.ts';
import { labelScript } from '../closing/closing-files.ts';
import { oldestContainerd } from '../downloads/containerd-source.ts';
import type { BundleFile, ExportContext } from '../exporter.ts';
import { fileAt } from '../files.ts';
import { clusterEtcd } from '../kubernetes/etcd-access.ts';
import { kubernetesRelease } from '../kubernetes/versions.ts';
import { keyBackupReminder } from '../runbook/encryption-steps.ts';
import { firewallAndDhcpItems } from '../runbook/network-items.ts';
import type { StepItem } from '../shell/step.ts';
import { balancerServicesOn } from './host-steps.ts';

const texts = localizedTexts({
  nodes:
    '**Masters and workers** need kubeadm and kubelet {version}, and containerd {containerd} or later. Turn swap off permanently.',
  source: 'The design takes the packages of Kubernetes from {url}.',
  registry: 'Copy the images of Kubernetes and of the pod network to {registry}.',
  balancers: '**Load balancers** need {programs}. With SELinux, allow them to use their ports.',
  haproxy: 'HAProxy 2.2 or later',
  nginx: 'NGINX with its stream module',
  keepalived: 'keepalived 2.2 or later',
  etcd: '**etcd members** need `etcd` and `etcdctl` {version} in `/usr/local/bin`.',
  hosts:
    '**All hosts** need synchronised clocks. **Your computer** needs {programs}, and must reach the API.',
  firewall:
    '**Firewalls** must allow the connections at the end of this page. These files have no firewall rules, so block all other access to these ports yourself.',
  backups: '**Backups** are left to you. Regularly copy a snapshot of etcd to another location.',
  target: 'The design names {target}.',
  certificates:
    '**Certificates** expire on the dates that `kubeadm certs check-expiration` shows, so upgrade or renew before then. Keep a copy of `/etc/kubernetes/pki` with your backups.',
  later:
    '**To add a worker later**, add it to the design and export again. Send files only to the new host, and do only the steps that name it. Then label the nodes again. On a master, `kubeadm token create --print-join-command` prints a new token and the hash. For a new master, `quorate plan` lists the steps.',
  etcdCertificates:
    '**The certificates of etcd** expire too, and kubeadm does not list them. `pki/README.md` says when to renew them.',
  labels:
    '**Zone labels** are not set in a cloud, or for names that look like examples. Unless a cloud’s driver sets them, run `sh tools/label-nodes.sh --all`, and spread CoreDNS again.',
});

const textsOfItems = (items: readonly StepItem[]): Inline[] =>
  items.flatMap((item) => ('text' in item ? item.text : []));

/** The programs that read files of the bundle on the reader's computer. */
const readerOfPath = {
  openssl: /^(?:pki|tools\/k0s)\/|\/etc\/rancher\//,
  curl: /^pod-network\/.*\.sh$/,
  Helm: /^pod-network\/.*\.yaml$/,
  talosctl: /^tools\/talos\//,
  k0sctl: /^tools\/k0s\//,
};

function programsOnComputer(written: readonly BundleFile[]): string[] {
  return [
    'kubectl',
    ...Object.entries(readerOfPath).flatMap(([program, paths]) =>
      written.some(({ path }) => paths.test(path)) ? program : [],
    ),
  ];
}

export function tasksBeforeSteps(context: ExportContext, written: readonly BundleFile[]): Inline[] {
  const { site, index } = context;
  const { cluster } = index.topology;
  const isKubeadm = isPlainKubeadm(cluster);
  const services = new Set(site.loadBalancers.flatMap((at) => balancerServicesOn(at, written)));
  const programs = (['haproxy', 'nginx', 'keepalived'] as const).flatMap((name) =>
    services.has(name) ? message(texts[name]) : [],
  );
  const registry = imageRegistry(cluster);
  const source = configuredMirrorUrl(cluster, 'packageSource');
  return [
    programs.length > 0 &&
      message(texts.balancers, { programs: joinWithAnd([...programs, 'curl']) }),
    isKubeadm &&
      message(texts.nodes, {
        version: kubernetesRelease(cluster).tag,
        containerd: oldestContainerd(cluster),
      }),
    isKubeadm && source !== undefined && message(texts.source, { url: inlineCode(source) }),
    ...site.externalClusters.map(
      ({ cluster: { version } }) => isKubeadm && message(texts.etcd, { version }),
    ),
    message(texts.hosts, { programs: joinWithAnd(programsOnComputer(written)) }),
    written.some(({ path }) => path.startsWith('hosts/')) && describeLoginFor(context),
    ...missingLabelNotes(index),
    texts.firewall,
    ...textsOfItems(firewallAndDhcpItems(context)),
    isKubeadm &&
      registry !== undefined &&
      message(texts.registry, { registry: inlineCode(registry) }),
  ].filter((each) => each !== false);
}

export function tasksAfterSteps(context: ExportContext, written: readonly BundleFile[]): Inline[] {
  const { site, index } = context;
  const target = clusterEtcd(context).cluster?.backupTarget?.trim() ?? '';
  const skipsLabels = [...site.controlPlanes, ...site.workers].some(({ host }) =>
    locationLabels(index, host).some(({ needsConsent }) => needsConsent),
  );
  return [
    ...(skipsLabels && isPlainKubeadm(index.topology.cluster) && fileAt(labelScript, written)
      ? [texts.labels]
      : []),
    target === ''
      ? texts.backups
      : joinWithSpaces(texts.backups, message(texts.target, { target: inlineCode(target) })),
    ...(isPlainKubeadm(index.topology.cluster)
      ? [texts.certificates, ...textsOfItems(keyBackupReminder(context)), texts.later]
      : []),
    ...(fileAt('pki/README.md', written) ? [texts.etcdCertificates] : []),
  ];
}
