import { installers, usualPluginName, type DistributionId } from '../../design/model/installer.ts';
import { localizedTexts, message, verbatim, type Message } from '../../design/model/message.ts';
import { propertyLabels } from '../../design/model/properties.ts';
import { distributionTag, installerGap } from '../../design/model/releases/installers.ts';
import type { clusterSchema } from '../../design/model/schema/cluster.ts';
import { isOutsideBalancer } from '../../design/model/schema/endpoint-traits.ts';
import { controlPlanePrograms, fileOptions } from '../../design/site/extra-volumes.ts';
import { k0sBastion } from './k0s.ts';
import { bringsPodNetwork, commonInterface, mastersVip, type ClusterNodes } from './nodes.ts';

const texts = localizedTexts({
  ignored: 'The files for {installer} ignore these settings of the design: {settings}.',
  version:
    'Quorate does not know whether {installer} offers {tag}. Check that first, or use Kubernetes {known}.',
  file: 'The flag {option} needs {path}, which the bundle does not create. Give that file to {program} on every master.',
  repeated: 'The flag {option} of {program} is repeated. Only its last value is used.',
  learners:
    '{installer} makes every etcd member a voter, also those that the design has as learners.',
  further: 'The files set up only one VIP on the masters, so “{name}” is missing.',
  holders:
    'With k0s, every master can hold the VIP, also those that the design does not connect to it.',
  route:
    'The VIP uses the interface of the default route. For another one, give all masters the same network interface in the design.',
  firewall:
    'The nodes get no firewall rules for etcd. Protect the ports 2379 and 2380 in another way.',
  hostsFile: 'The files do not make each master resolve the name of “{name}” to its own address.',
});

const all: readonly DistributionId[] = ['k3s', 'rke2', 'talos', 'k0s'];

/** Whose files ignore each setting. A new setting needs a row, so that none is dropped in silence. */
const ignoredBy: Readonly<Record<keyof typeof clusterSchema.shape, readonly DistributionId[]>> = {
  installer: [],
  clusterName: ['k3s', 'rke2'],
  kubernetesVersion: [],
  dnsDomain: [],
  podSubnets: [],
  serviceSubnets: [],
  apiServerPort: [],
  environment: [],
  movableAddress: [],
  endpoint: [],
  featureGates: all,
  apiServerOptions: [],
  controllerManagerOptions: [],
  schedulerOptions: [],
  kubeadm: all,
  plannedNodes: [],
  controlPlaneCpus: [],
  eventsEtcd: all,
  podNetwork: [],
  auditLog: ['k0s'],
  encryptSecrets: ['k0s'],
  companyCa: all,
  packageSource: all,
  containerdSource: all,
  etcdSource: all,
  imageRegistry: all,
  registryMirrors: ['k0s'],
  httpProxy: [],
  noProxy: [],
  sshUser: ['talos'],
  sshPort: ['talos'],
  sshJumpHost: ['talos'],
};

/** Where the cluster from these files differs from the design. */
export function distributionLimits(id: DistributionId, nodes: ClusterNodes): Message[] {
  const { cluster, etcd, index } = nodes;
  const { name: installer } = installers[id];
  const settings = ignoredSettings(id, nodes);
  const gap = installerGap(id, cluster.kubernetesVersion);
  const tag = distributionTag(id, cluster.kubernetesVersion);
  const vip = mastersVip(nodes);
  return [
    gap && message(texts.version, { installer, tag, known: gap.known }),
    settings.length > 0 && message(texts.ignored, { installer, settings: verbatim(settings) }),
    index.topology.network.hostFirewall !== false && message(texts.firewall),
    ...flagLimits(id, nodes),
    etcd.members.some(({ learner }) => learner) && message(texts.learners, { installer }),
    ...index.topology.endpoints.flatMap((each) => [
      vip &&
        each.kind === 'kube-vip' &&
        each.id !== vip.id &&
        message(texts.further, { name: each.name }),
      isOutsideBalancer(each) &&
        each.selfAccess === 'hosts-file' &&
        message(texts.hostsFile, { name: each.name }),
    ]),
    vip && id === 'k0s' && vip.holders.length < nodes.masters.length && message(texts.holders),
    vip &&
      id !== 'talos' &&
      commonInterface(nodes, vip.holders) === undefined &&
      message(texts.route),
  ].filter((each) => each !== undefined && each !== false);
}

function isSet(value: unknown): boolean {
  return typeof value === 'object' ? Object.keys(value ?? {}).length > 0 : Boolean(value);
}

function ignoredSettings(id: DistributionId, { cluster, etcd, index }: ClusterNodes): Message[] {
  const { hosts } = index.topology;
  const ofCluster = Object.entries(ignoredBy).flatMap(([key, ids]) =>
    ids.includes(id) && isSet(cluster[key]) && cluster[key] !== 'kubernetes' ? [key] : [],
  );
  if (hosts.some(({ kubeadm }) => isSet(kubeadm))) ofCluster.push('kubeadm');
  if (id === 'k0s' && isSet(cluster.sshJumpHost) && k0sBastion(cluster) === undefined)
    ofCluster.push('sshJumpHost');
  const named = cluster.podNetwork?.trim().toLowerCase();
  if (named && !bringsPodNetwork(cluster) && named !== usualPluginName(cluster).toLowerCase())
    ofCluster.push('podNetwork');
  const ofEtcd = ['certificateDays', ...(etcd.placement === 'external' ? ['version'] : [])];
  return [
    ...Array.from(new Set(ofCluster), (key) => propertyLabels('cluster', [key])),
    ...ofEtcd.filter((key) => isSet(etcd[key])).map((key) => propertyLabels('etcd-cluster', [key])),
  ];
}

function flagLimits(id: DistributionId, { cluster }: ClusterNodes): Message[] {
  const hasOneValue = id === 'talos' || id === 'k0s';
  return Object.entries(controlPlanePrograms).flatMap(([program, { options }]) =>
    cluster[options].flatMap(({ name: option, value: path }, at, flags) => [
      ...(fileOptions.has(option) ? [message(texts.file, { option, path, program })] : []),
      ...(hasOneValue && flags.findIndex(({ name }) => name === option) < at
        ? [message(texts.repeated, { option, program })]
        : []),
    ]),
  );
}
