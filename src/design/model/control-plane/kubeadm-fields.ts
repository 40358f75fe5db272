/**
 * Fields of kubeadm's documents that the design has no property for. An import keeps them, and the
 * export writes them back. To give a field a property, add it to `ownFields`, and read and write it
 * like the others there.
 */

import { isRecord } from '../utils/is-record.ts';

export type FieldTree = Readonly<Record<string, unknown>>;

/** Preserved kubeadm fields by document kind, such as `ClusterConfiguration`. */
export type KubeadmFields = Readonly<Record<string, FieldTree>>;

/** The kinds of kubeadm config document that apply to the whole cluster. */
export const clusterKinds = [
  'ClusterConfiguration',
  'KubeletConfiguration',
  'KubeProxyConfiguration',
] as const;
/** The kinds of kubeadm config document that apply to one host. */
export const hostKinds = ['InitConfiguration', 'JoinConfiguration'] as const;

export type KubeadmKind = (typeof clusterKinds)[number] | (typeof hostKinds)[number];

/**
 * Fields that an import never preserves verbatim: the design has a property for them, they are
 * generated for each join, or current kubeadm versions no longer have them.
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

/**
 * The five minutes that `setup.sh` announces. `kubeadm init` waits for the first API server in an
 * API call (`EnsureAdminClusterRoleBinding`), and gives such a call one minute by default.
 */
const kubernetesAPICall = '5m0s';

/**
 * The default values that the bundle writes or kubeadm sets, unless the design preserves another
 * value.
 */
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
    timeouts: { controlPlaneComponentHealthCheck: '4m0s', kubernetesAPICall },
  },
  JoinConfiguration: {
    nodeRegistration: registration,
    timeouts: { discovery: '5m0s', kubernetesAPICall },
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
 * Normalises kubeadm's `imageRepository`: a name without a registry host gets `docker.io/`.
 * Undefined for the default registry, which kubeadm writes into every stored config.
 */
export function customImageRegistry(text: string | undefined): string | undefined {
  const registry = text?.trim() ?? '';
  if (registry === '' || usualRegistries.includes(registry)) return undefined;
  return /^(?:[^/]*[.:]|localhost(?:\/|$))/.test(registry) ? registry : `docker.io/${registry}`;
}

/** Returns the fields to keep of a document: those that the export would not write anyway. */
export function kubeadmFieldsToKeep(kind: KubeadmKind, document: FieldTree): FieldTree {
  const own = new Set(['apiVersion', 'kind', ...ownFields[kind]]);
  return nonDefaultFields(document, own, usualFields[kind], '');
}

/** The paths of the fields that no export writes, because the design has its own property for them. */
export function overruledKubeadmFields(cluster: {
  readonly kubeadm?: KubeadmFields | undefined;
}): string[] {
  const paths = ownFields.ClusterConfiguration.map(
    (path) => `cluster.kubeadm.ClusterConfiguration.${path}`,
  );
  const valueAt = (path: string): unknown =>
    path.split('.').reduce<unknown>((at, key) => (isRecord(at) ? at[key] : undefined), { cluster });
  return paths.filter((path) => valueAt(path) !== undefined);
}

function nonDefaultFields(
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
      const left = nonDefaultFields(value, own, same, `${path}.`);
      return Object.keys(left).length === 0 ? [] : [[key, left]];
    }),
  );
}

/** One preserved kubeadm field, formatted for display. */
export interface FieldLine {
  /** Keys from the kind of the document to the field. */
  readonly path: readonly string[];
  /** The path after the kind: `apiServer.certSANs`. */
  readonly name: string;
  readonly value: string;
}

/**
 * Flattens the preserved kubeadm fields into one entry per leaf, for display. A list counts as one
 * leaf.
 */
export function flattenKubeadmFields(fields: KubeadmFields | undefined): FieldLine[] {
  const flattenField = (value: unknown, path: readonly string[]): FieldLine[] =>
    isRecord(value) && Object.keys(value).length > 0
      ? Object.entries(value).flatMap(([key, child]) => flattenField(child, [...path, key]))
      : [{ path, name: path.slice(1).join('.'), value: formatValue(value) }];
  return Object.entries(fields ?? {}).flatMap(([kind, tree]) =>
    Object.entries(tree).flatMap(([key, value]) => flattenField(value, [kind, key])),
  );
}

function formatValue(value: unknown): string {
  if (Array.isArray(value)) return value.map(formatValue).join(value.some(isRecord) ? '; ' : ', ');
  if (!isRecord(value)) return String(value);
  return Object.entries(value)
    .map(([key, child]) => `${key} ${formatValue(child)}`)
    .join(', ');
}

/** Returns the fields without one of them, or undefined if no other is left. */
export function withoutKubeadmField(
  fields: KubeadmFields,
  path: readonly string[],
): KubeadmFields | undefined {
  const left = withoutPath(fields, path) as KubeadmFields;
  return Object.keys(left).length === 0 ? undefined : left;
}

function withoutPath(tree: FieldTree, [key = '', ...below]: readonly string[]): FieldTree {
  const { [key]: value, ...others } = tree;
  const left = below.length > 0 && isRecord(value) ? withoutPath(value, below) : {};
  return Object.keys(left).length === 0 ? others : { ...tree, [key]: left };
}
