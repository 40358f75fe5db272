import { defaultEtcdTimers, type EtcdTimers } from '../default-timers.ts';
import { optionValue } from './control-plane-timers.ts';
import { parseGoBoolean } from './parse-go-boolean.ts';
import type { Localized } from '../message.ts';
import type { Cluster } from '../topology.ts';

export type InstallerId = NonNullable<Cluster['installer']>;

const distributionIds = ['k3s', 'rke2', 'talos', 'k0s'] as const;

/** The installers that are Kubernetes distributions. The bundle contains their config files. */
export type DistributionId = (typeof distributionIds)[number];

export function isDistribution(id: InstallerId | undefined): id is DistributionId {
  return distributionIds.some((each) => each === id);
}

export const inventoryIds = ['kubespray', 'kubekey', 'kubeasz'] as const;

/** The installers for which the bundle contains an inventory. */
export type InventoryId = (typeof inventoryIds)[number];

export function hasInventory(id: InstallerId | undefined): id is InventoryId {
  return inventoryIds.some((each) => each === id);
}

/** A TCP port of the masters that a load balancer in front of them must forward, too. */
export interface FurtherPort {
  readonly port: number;
  /** The name of the service in the installer's documentation. */
  readonly service: string;
  /** Whether workers connect to it. Masters always do. */
  readonly isForWorkers: boolean;
}

/**
 * A node-local proxy to all masters that is built into an installer, such as KubePrism of Talos.
 */
export interface BuiltInProxy {
  readonly name: string;
  readonly port: number;
  /** Whether the proxy runs even if the design has no `node-proxy` endpoint. */
  readonly isAlways: boolean;
  /**
   * Whether a setting can disable the proxy despite `isAlways`. An import then needs a config file
   * to confirm that it runs.
   */
  readonly canBeOff?: true;
  /** Whether it finds the masters by the addresses that they advertise. */
  readonly followsAdvertised?: true;
}

export interface PluginPort {
  readonly protocol: 'tcp' | 'udp';
  readonly port: number;
}

/** A network plugin, and what it needs between all nodes. */
export interface NetworkPlugin {
  readonly name: string;
  readonly ports: readonly PluginPort[];
  readonly usesIpInIp?: true;
  /** Whether the plugin on each node connects to the cluster's etcd. */
  readonly usesEtcd?: boolean;
}

type NodeRole = 'masters' | 'nodes';

/** The default behaviour of an installer. An absent property means unknown. */
export interface Installer {
  readonly name: string | Localized;
  /** Whether kubeadm sets up the nodes, so that its files, commands and limits apply. */
  readonly usesKubeadm: boolean;
  readonly networks?: { readonly pods: string; readonly services: string };
  /** The network plugin (CNI) that ships with the installer. */
  readonly plugin?: NetworkPlugin;
  readonly proxy?: BuiltInProxy;
  /** Whether the API servers answer /readyz without credentials. */
  readonly answersReadyz?: boolean;
  readonly ports: readonly FurtherPort[];
  /** The API server port, if the installer does not allow changing it. */
  readonly fixedApiPort?: number;
  /** The port of each node that administrators use instead of ssh. */
  readonly adminPort?: number;
  /**
   * Whether logs and exec use a tunnel that the node opens, so that only metrics need the kubelet
   * port.
   */
  readonly hasKubeletTunnel?: true;
  /**
   * Whether the installer runs metrics-server on the workers, because its masters have no kubelet.
   */
  readonly hasMetricsOnWorkers?: true;
  /** TCP ports that nodes use directly, so that firewalls must allow them. */
  readonly hostPorts?: readonly {
    readonly port: number;
    readonly from: NodeRole;
    readonly to: NodeRole;
  }[];
  /**
   * The installer's default etcd setup. `external` means that each API server uses all members,
   * even if they run on the masters.
   */
  readonly etcd?: {
    readonly placement: 'stacked' | 'external';
    readonly folder: string;
    /** The installer's etcd timers in milliseconds. Absent if it keeps etcd's defaults. */
    readonly timers?: { readonly heartbeatInterval: number; readonly electionTimeout: number };
  };
  /** Whether the installer can set up nodes that run etcd and no API server. */
  readonly hasEtcdServers?: true;
  /** Whether the cluster can keep its data in an SQL database instead of etcd. */
  readonly canUseSql?: true;
  /** Whether a node exits unless it has an address in each family of the pod networks. */
  readonly needsEachFamily?: true;
  readonly hasOnlyStackedEtcd?: true;
  /** Whether the installer's etcd serves clients only on 127.0.0.1. */
  readonly hasLocalEtcdClients?: true;
  /** Whether kube-apiserver, the controllers and a stacked etcd member are one process. */
  readonly isOneProcess?: true;
  /** Whether the installer saves etcd snapshots on the masters. */
  readonly savesSnapshots?: true;
  /**
   * How the masters elect the holder of the installer's built-in VIP, which the design stores as a
   * `kube-vip` endpoint.
   */
  readonly vip?: 'etcd' | 'vrrp';
  /** Whether kube-vip can keep running, and keep the VIP, when the installer's service is stopped. */
  readonly outlivedByKubeVip?: true;
  /** Whether the nodes have no shell, so that no other program can be installed on them. */
  readonly isSealed?: true;
  /**
   * Whether the configs keep a zone label that `isForeign`, because running nodes may have it: Talos
   * removes a label that its new config lacks, and k0sctl restarts a node whose labels change.
   */
  readonly keepsForeignLabels?: true;
}

/** The defaults of each installer, as in its source code and documentation of August 2026. */
export const installers: Readonly<Record<InstallerId, Installer>> = {
  /** Source: kubernetes, cmd/kubeadm/app/apis/kubeadm/v1beta4/defaults.go. It has no pod network. */
  kubeadm: {
    name: 'kubeadm',
    usesKubeadm: true,
    answersReadyz: true,
    ports: [],
    etcd: { placement: 'stacked', folder: '/var/lib/etcd' },
  },
  /** Source: kubernetes-sigs/kubespray, roles/{kubespray_defaults,etcd_defaults}/defaults. */
  kubespray: {
    name: 'Kubespray',
    usesKubeadm: true,
    networks: { pods: '10.233.64.0/18', services: '10.233.0.0/18' },
    answersReadyz: true,
    ports: [],
    etcd: {
      placement: 'external',
      folder: '/var/lib/etcd',
      timers: { heartbeatInterval: 250, electionTimeout: 5000 },
    },
  },
  /** Source: kubesphere/kubekey, builtin/core/roles/defaults/defaults/main/04-{cni,etcd}.yaml. */
  kubekey: {
    name: 'KubeKey',
    usesKubeadm: true,
    networks: { pods: '10.233.64.0/18', services: '10.233.0.0/18' },
    answersReadyz: true,
    ports: [],
    etcd: {
      placement: 'external',
      folder: '/var/lib/etcd',
      timers: { heartbeatInterval: 250, electionTimeout: 5000 },
    },
  },
  /**
   * Source: easzlab/kubeasz, example/hosts.multi-node, example/config.yml, playbooks/90.setup.yml,
   * roles/kube-lb/templates/kube-lb.conf.j2, roles/kube-master/templates/kube-apiserver.service.j2.
   */
  kubeasz: {
    name: 'kubeasz',
    usesKubeadm: false,
    networks: { pods: '172.20.0.0/16', services: '10.68.0.0/16' },
    proxy: { name: 'kube-lb', port: 6443, isAlways: true },
    answersReadyz: false,
    ports: [],
    etcd: { placement: 'external', folder: '/var/lib/etcd' },
  },
  /**
   * Source: k3s-io/k3s, pkg/daemons/control/server.go, pkg/etcd/etcd.go (also for RKE2);
   * docs.k3s.io, “Architecture”, “k3s agent”
   * (lb-server-port), “k3s etcd-snapshot” and “What is K3s?” (one process).
   */
  k3s: {
    name: 'k3s',
    usesKubeadm: false,
    networks: { pods: '10.42.0.0/16', services: '10.43.0.0/16' },
    plugin: { name: 'Flannel', ports: [{ protocol: 'udp', port: 8472 }] },
    proxy: { name: 'k3s agent', port: 6444, isAlways: true, followsAdvertised: true },
    answersReadyz: false,
    ports: [],
    etcd: {
      placement: 'stacked',
      folder: '/var/lib/rancher/k3s/server/db',
      timers: { heartbeatInterval: 500, electionTimeout: 5000 },
    },
    hasKubeletTunnel: true,
    hasEtcdServers: true,
    canUseSql: true,
    needsEachFamily: true,
    isOneProcess: true,
    savesSnapshots: true,
  },
  /**
   * Source: rancher/rke2-docs, install/ha.md, reference/{server,linux_agent}_config.md,
   * datastore/backup_restore.md; rancher/rke2 issues 7374 and 9179; kube-vip issue 1786.
   */
  rke2: {
    name: 'RKE2',
    usesKubeadm: false,
    networks: { pods: '10.42.0.0/16', services: '10.43.0.0/16' },
    plugin: {
      name: 'Canal',
      ports: [
        { protocol: 'udp', port: 8472 },
        { protocol: 'tcp', port: 9099 },
      ],
    },
    proxy: { name: 'rke2 agent', port: 6443, isAlways: true, followsAdvertised: true },
    answersReadyz: false,
    ports: [{ port: 9345, service: 'supervisor', isForWorkers: true }],
    etcd: {
      placement: 'stacked',
      folder: '/var/lib/rancher/rke2/server/db',
      timers: { heartbeatInterval: 500, electionTimeout: 5000 },
    },
    savesSnapshots: true,
    outlivedByKubeVip: true,
    fixedApiPort: 6443,
    hasKubeletTunnel: true,
    hasEtcdServers: true,
    canUseSql: true,
    needsEachFamily: true,
  },
  /**
   * Source: siderolabs/talos, pkg/machinery/constants/constants.go, pkg/machinery/config/types/network,
   * internal/app/machined/pkg/controllers/k8s/control_plane_final.go; its docs, “Network Connectivity”.
   */
  talos: {
    name: 'Talos',
    usesKubeadm: false,
    networks: { pods: '10.244.0.0/16', services: '10.96.0.0/12' },
    plugin: { name: 'Flannel', ports: [{ protocol: 'udp', port: 4789 }] },
    proxy: { name: 'KubePrism', port: 7445, isAlways: true, canBeOff: true },
    answersReadyz: false,
    ports: [],
    hostPorts: [
      { port: 50_000, from: 'masters', to: 'nodes' },
      { port: 50_001, from: 'nodes', to: 'masters' },
    ],
    etcd: { placement: 'stacked', folder: '/var/lib/etcd' },
    hasOnlyStackedEtcd: true,
    adminPort: 50_000,
    vip: 'etcd',
    keepsForeignLabels: true,
    isSealed: true,
  },
  /**
   * Source: k0sproject/k0s, pkg/apis/k0s/v1beta1/{network,nllb,cplb}.go, pkg/config/cfgvars.go,
   * pkg/component/controller/{apiserver,etcd}.go, docs/high-availability.md, docs/networking.md.
   */
  k0s: {
    name: 'k0s',
    usesKubeadm: false,
    networks: { pods: '10.244.0.0/16', services: '10.96.0.0/12' },
    plugin: { name: 'kube-router', ports: [{ protocol: 'tcp', port: 179 }], usesIpInIp: true },
    proxy: { name: 'Envoy', port: 7443, isAlways: false },
    answersReadyz: false,
    ports: [
      { port: 8132, service: 'konnectivity', isForWorkers: true },
      { port: 9443, service: 'join', isForWorkers: false },
    ],
    etcd: { placement: 'stacked', folder: '/var/lib/k0s/etcd' },
    hasLocalEtcdClients: true,
    hasMetricsOnWorkers: true,
    vip: 'vrrp',
    keepsForeignLabels: true,
  },
  /**
   * A manual installation: the Kubernetes programs run as host services, with their upstream
   * defaults.
   */
  manual: { name: { en: 'Manual install' }, usesKubeadm: false, answersReadyz: true, ports: [] },
  other: { name: { en: 'Another installer' }, usesKubeadm: false, ports: [] },
};

/** Returns the installer of a cluster. The default is kubeadm. */
export function installerOf({ installer = 'kubeadm' }: Pick<Cluster, 'installer'>): Installer {
  return installers[installer];
}

/**
 * Whether Quorate's own files and commands set up the nodes. Kubespray and KubeKey run kubeadm too,
 * but with their own files, which they write again at every run.
 */
export function isPlainKubeadm({ installer = 'kubeadm' }: Pick<Cluster, 'installer'>): boolean {
  return installer === 'kubeadm';
}

/**
 * The kind to display for an element: `vip` instead of `kube-vip` with Talos and k0s, which have
 * their own VIP.
 */
export function shownKind<Kind extends string>(cluster: Cluster, kind: Kind): Kind | 'vip' {
  return kind === 'kube-vip' && installerOf(cluster).vip !== undefined ? 'vip' : kind;
}

/** The network plugin of a design that names none. */
export function defaultCniName(cluster: Cluster): string {
  return (
    installerOf(cluster).plugin?.name ?? (hasInventory(cluster.installer) ? 'Calico' : 'Flannel')
  );
}

/** The timers of etcd in a new design. */
export function usualEtcdTimers(cluster: Cluster): EtcdTimers {
  const own = isDistribution(cluster.installer) ? installerOf(cluster).etcd?.timers : undefined;
  return own ?? defaultEtcdTimers;
}

/** The port on which a node of k3s or RKE2 registers, at an address that has the API on `apiPort`. */
export function joinPortOf(cluster: Cluster, apiPort: number): number {
  return installerOf(cluster).ports[0]?.port ?? apiPort;
}

type ApiSettings = Pick<Cluster, 'installer' | 'apiServerOptions'>;

/**
 * Whether the API servers answer /readyz without credentials, which health checks do not have.
 * Undefined if nobody knows.
 */
export function answersReadyz(cluster: ApiSettings): boolean | undefined {
  const { apiServerOptions: options } = cluster;
  const stated = parseGoBoolean(optionValue(options, 'anonymous-auth') ?? '');
  if (stated !== undefined) return stated;
  const usual = installerOf(cluster).answersReadyz;
  // With `authentication-config`, k3s, RKE2, Talos and k0s do not set `anonymous-auth`. That file
  // may open /readyz, so the answer is unknown.
  return usual === false && optionValue(options, 'authentication-config') !== undefined
    ? undefined
    : usual;
}

/**
 * Returns a TCP health check for a new load balancer if /readyz may need credentials, which would
 * mark every master as down. Otherwise the default stays.
 */
export function fallbackHealthCheck(cluster: ApiSettings): { readonly healthCheck?: 'tcp' } {
  return answersReadyz(cluster) === true ? {} : { healthCheck: 'tcp' };
}

/**
 * Whether a cloud or external load balancer can check /readyz. Always true with kubeadm, whose own
 * probes need /readyz, so blocking it is a problem of the API servers.
 */
export function canExternalLbCheckReadyz(cluster: Cluster): boolean {
  return installerOf(cluster).usesKubeadm || answersReadyz(cluster) === true;
}

/** Whether a VIP on the masters is the keepalived that is built into k0s. */
export function hasK0sVip(cluster: Cluster): boolean {
  return installerOf(cluster).vip === 'vrrp';
}
