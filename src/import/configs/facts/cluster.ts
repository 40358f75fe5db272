import type { KubeadmFields } from '../../../design/model/control-plane/kubeadm-fields.ts';
import type { Cluster, EtcdCluster } from '../../../design/model/topology.ts';
import type { ExtraVolume } from '../../../design/site/extra-volumes.ts';
import type { Answered, FileLine, HostReference, ElementSettings } from './common.ts';
import type { HostFact } from './hosts.ts';

/** Members of one etcd cluster. */
export interface EtcdFact {
  readonly kind: 'etcd';
  readonly at: FileLine;
  /** All members that the file mentions. */
  readonly members: readonly (HostReference & { readonly learner?: boolean })[];
  /** The number of rows, if the running cluster printed this as the list of all its members. */
  readonly listed?: number;
  /**
   * Whether the file has a member's full configuration, so that unset options have etcd's defaults.
   */
  readonly hasAllOptions?: true;
  /** The data folder on the host, if the file is of a static pod or a service. */
  readonly dataDir?: string;
  /** Whether the member of the file joined a running cluster. */
  readonly hasJoined?: true;
  /** For `--etcd-servers`: how many URLs name a host, and whether another one is a loopback address. */
  readonly servers?: { readonly remote: number; readonly hasLocal: boolean };
  /** Whether every API server gets `members` as its `--etcd-servers`, as with kubeadm's endpoints. */
  readonly isUsedByAll?: true;
  /** Whether kubeadm's endpoints are only loopback addresses, so that each master has a member. */
  readonly isOnlyLocal?: true;
  /** Absent if the file does not show whether etcd runs on the masters. */
  readonly placement?: 'stacked' | 'external';
  /** `undefined`: the file sets a timer, but does not show its value. */
  readonly settings:
    | ElementSettings<EtcdCluster>
    | Answered<EtcdCluster, 'heartbeatInterval' | 'electionTimeout'>;
}

/** A value of a config, with the keys that lead to it. Each item of a list is one entry. */
export type KeyValue = readonly [path: readonly string[], value: string];

/** All that a file of k3s, RKE2, Talos or k0s sets. It may hold secrets, and is never stored. */
export interface StatedKeys {
  readonly values: readonly KeyValue[];
  /** Absent if the file is for all hosts. */
  readonly host?: HostFact;
  /** Whether the export leaves this file as it is, and the installer goes on reading it. */
  readonly staysOnHost?: boolean;
  /** The keys that end with `+`. They add to a list of an earlier file, and do not replace it. */
  readonly appends?: readonly string[];
  /** Whether the export has another format. `values` then has only what the reader did not use. */
  readonly hasOtherForm?: true;
}

/** Settings of the whole cluster. */
export interface ClusterFact {
  readonly kind: 'cluster';
  readonly at: FileLine;
  readonly settings: ElementSettings<Cluster>;
  readonly keys?: StatedKeys;
  /**
   * The host, if the file configures only that host, as a static pod or a unit does. Empty if its
   * name is unknown. `withSharedFlags` decides which of its flags apply to the whole cluster.
   */
  readonly ofHost?: HostReference;
  /** The extra volumes of a static pod, by its section in kubeadm's ClusterConfiguration. */
  readonly volumes?: Readonly<Record<string, readonly ExtraVolume[]>>;
  /** Whether kube-apiserver listens only on the address of that host. */
  readonly bindsOwnAddress?: true;
  /** Port of the API endpoint, if the file has it. */
  readonly endpointPort?: number;
  /** Whether the endpoint states no port, and so uses the API server's. */
  readonly usesServerPort?: true;
  /** What a list of hosts calls the endpoint's address. */
  readonly endpointLabel?: string;
  /** Address of the endpoint's name, if the file contains both. */
  readonly endpointAddress?: string;
  /** Fields of kubeadm's documents that the design has no property for. */
  readonly kubeadm?: KubeadmFields;
  /** Names of masters in the API certificate, if their addresses are unknown. */
  readonly certified?: readonly string[];
  /** All names and addresses in the API certificate, besides those of each master. */
  readonly certificateNames?: readonly string[];
  /** Certificate names and addresses, each of which may be a master or the API endpoint. */
  readonly possibleEndpoints?: readonly string[];
  /** Whether the file turns the installer's default node proxy off. */
  readonly lacksNodeProxy?: true;
  /** The name or address at which a host of k3s or RKE2 joins. */
  readonly joinsAt?: string;
  /** Whether the file turns IPv6 on, or has IPv6 networks that count only if another file does. */
  readonly ipv6?: 'on' | 'if-on';
  /** The database that replaces etcd. Empty if the file sets one, but does not show its kind. */
  readonly datastore?: string;
  /**
   * Whether kube-proxy uses IPVS and excludes no address, so that it deletes the IPVS entries of
   * other programs.
   */
  readonly cleansIpvs?: true;
}
