/**
 * Fields of kubeadm's documents that the design has no property for. An import keeps them, and the
 * export writes them back. To give a field a property, add it to `ownFields`, and read and write it
 * like the others there.
 */

import { limits } from './schema/primitives.ts';
import { isRecord } from './values.ts';

export type FieldTree = Readonly<Record<string, unknown>>;

/** The fields by the kind of their document. */
export type KubeadmFields = Readonly<Record<string, FieldTree>>;

/** Documents that apply to the whole cluster. */
export const clusterKinds = [
  'ClusterConfiguration',
  'KubeletConfiguration',
  'KubeProxyConfiguration',
] as const;
/** Documents that apply to one host. */
export const hostKinds = ['InitConfiguration', 'JoinConfiguration'] as const;

export type KubeadmKind = (typeof clusterKinds)[number] | (typeof hostKinds)[number];

/**
 * Fields that the design has as properties, that are made for each join, or that current kubeadm
 * versions no longer have. They are never kept.
 */
const ownFields: Readonly<Record<KubeadmKind, readonly string[]>> = {
  ClusterConfiguration: [
    'clusterName',
    'kubernetesVersion',
    'imageRepository',
    'controlPlaneEndpoint',
    'networking.dnsDomain',
    'networking.serviceSubnet',
    'networking.podSubnet',
    'featureGates',
    'apiServer.extraArgs',
    'apiServer.timeoutForControlPlane',
    'controllerManager.extraArgs',
    'scheduler.extraArgs',
    'etcd.local.extraArgs',
    'etcd.external.endpoints',
    'dns.type',
    'useHyperKubeImage',
  ],
  InitConfiguration: [
    'bootstrapTokens',
    'certificateKey',
    'dryRun',
    'localAPIEndpoint',
    'nodeRegistration.name',
  ],
  JoinConfiguration: ['controlPlane', 'discovery', 'dryRun', 'nodeRegistration.name'],
  KubeletConfiguration: [],
  KubeProxyConfiguration: [],
};

const registration = {
  criSocket: 'unix:///run/containerd/containerd.sock',
  imagePullPolicy: 'IfNotPresent',
} as const;

/** What the bundle writes, or kubeadm sets, if no other value was kept. */
export const usualFields = {
  ClusterConfiguration: {
    certificatesDir: '/etc/kubernetes/pki',
    encryptionAlgorithm: 'RSA-2048',
    certificateValidityPeriod: '8760h0m0s',
    caCertificateValidityPeriod: '87600h0m0s',
    etcd: {
      local: { dataDir: '/var/lib/etcd' },
      external: {
        caFile: '/etc/kubernetes/pki/etcd/ca.crt',
        certFile: '/etc/kubernetes/pki/apiserver-etcd-client.crt',
        keyFile: '/etc/kubernetes/pki/apiserver-etcd-client.key',
      },
    },
  },
  InitConfiguration: {
    nodeRegistration: registration,
    timeouts: { controlPlaneComponentHealthCheck: '4m0s' },
  },
  JoinConfiguration: {
    nodeRegistration: registration,
    timeouts: { discovery: '5m0s' },
  },
  KubeletConfiguration: {
    cgroupDriver: 'systemd',
    rotateCertificates: true,
    shutdownGracePeriod: '30s',
    shutdownGracePeriodCriticalPods: '20s',
  },
  KubeProxyConfiguration: { mode: 'iptables' },
} as const satisfies Readonly<Record<KubeadmKind, FieldTree>>;

/** The registry that kubeadm uses by default, and its old name. */
const usualRegistries = ['registry.k8s.io', 'k8s.gcr.io'];

/**
 * Returns the registry of `imageRepository`. Undefined for the default, which every stored
 * configuration contains. A name without a registry is a folder of Docker Hub.
 */
export function registryOf(text: string | undefined): string | undefined {
  const registry = text?.trim() ?? '';
  if (registry === '' || usualRegistries.includes(registry)) return undefined;
  return /^(?:[^/]*[.:]|localhost(?:\/|$))/.test(registry) ? registry : `docker.io/${registry}`;
}

/**
 * Moves fields to the properties that they have now. Older designs and bundles have them among the
 * kept ones.
 */
export function withMovedFields<
  T extends {
    readonly kubeadm?: KubeadmFields | undefined;
    readonly imageRegistry?: string | undefined;
  },
>(cluster: T): T {
  const path = ['ClusterConfiguration', 'imageRepository'] as const;
  const value = cluster.kubeadm?.[path[0]]?.[path[1]];
  if (cluster.kubeadm === undefined || typeof value !== 'string' || value.length > limits.name)
    return cluster;
  const { kubeadm, ...others } = cluster;
  const left = withoutField(kubeadm, path);
  const registry = registryOf(value);
  return {
    ...(registry === undefined ? {} : { imageRegistry: registry }),
    ...others,
    ...(left === undefined ? {} : { kubeadm: left }),
  } as unknown as T;
}

/** Returns the fields to keep of a document: those that the export would not write anyway. */
export function fieldsToKeep(kind: KubeadmKind, document: FieldTree): FieldTree {
  const own = new Set(['apiVersion', 'kind', ...ownFields[kind]]);
  return remaining(document, own, usualFields[kind], '');
}

function remaining(
  tree: FieldTree,
  own: ReadonlySet<string>,
  usual: unknown,
  above: string,
): FieldTree {
  return Object.fromEntries(
    Object.entries(tree).flatMap(([key, value]): [string, unknown][] => {
      const path = `${above}${key}`;
      const same = isRecord(usual) && Object.hasOwn(usual, key) ? usual[key] : undefined;
      if (value === null || value === same || own.has(path)) return [];
      if (!isRecord(value)) return [[key, value]];
      const left = remaining(value, own, same, `${path}.`);
      return Object.keys(left).length === 0 ? [] : [[key, left]];
    }),
  );
}

/** One field in a line, for people. */
export interface FieldLine {
  /** Keys from the kind of the document to the field. */
  readonly path: readonly string[];
  /** The path after the kind: `apiServer.certSANs`. */
  readonly name: string;
  readonly value: string;
}

/** Lists the fields of all documents. A list is one field. */
export function fieldLines(fields: KubeadmFields | undefined): FieldLine[] {
  const lines = (value: unknown, path: readonly string[]): FieldLine[] =>
    isRecord(value) && Object.keys(value).length > 0
      ? Object.entries(value).flatMap(([key, child]) => lines(child, [...path, key]))
      : [{ path, name: path.slice(1).join('.'), value: shown(value) }];
  return Object.entries(fields ?? {}).flatMap(([kind, tree]) =>
    Object.entries(tree).flatMap(([key, value]) => lines(value, [kind, key])),
  );
}

function shown(value: unknown): string {
  if (Array.isArray(value)) return value.map(shown).join(value.some(isRecord) ? '; ' : ', ');
  if (!isRecord(value)) return String(value);
  return Object.entries(value)
    .map(([key, child]) => `${key} ${shown(child)}`)
    .join(', ');
}

/** Returns the fields without one of them, or undefined if no other is left. */
export function withoutField(
  fields: KubeadmFields,
  path: readonly string[],
): KubeadmFields | undefined {
  const left = without(fields, path) as KubeadmFields;
  return Object.keys(left).length === 0 ? undefined : left;
}

function without(tree: FieldTree, [key = '', ...below]: readonly string[]): FieldTree {
  const { [key]: value, ...others } = tree;
  const left = below.length > 0 && isRecord(value) ? without(value, below) : {};
  return Object.keys(left).length === 0 ? others : { ...tree, [key]: left };
}
