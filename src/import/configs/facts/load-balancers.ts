import type {
  CloudLoadBalancer,
  KubeVipEndpoint,
  LoadBalancer,
  VipEndpoint,
} from '../../../design/model/topology.ts';
import type { AddressPort, Answered, FileLine, HostReference } from './common.ts';
import type { PlacesInFact } from './hosts.ts';

/** The settings that the reader of a load balancer config returns. */
export type ProxyAnswers = Answered<LoadBalancer, 'software' | 'port' | 'mode' | 'healthCheck'>;

/** The settings that the reader of keepalived.conf returns. The health check is simulated later. */
export type VrrpAnswers = Answered<
  VipEndpoint,
  'address' | 'virtualRouterId' | 'unicast' | 'preempt' | 'initialState' | 'vrrpVersion'
>;

/** VIP settings with only an address, as from kube-vip or a list of hosts. */
type OnlyAddress = { readonly address: string } & {
  readonly [Key in Exclude<keyof VrrpAnswers, 'address'>]?: never;
};

/** A load balancer in front of the API servers. */
export interface ProxyFact {
  readonly kind: 'proxy';
  readonly at: FileLine;
  /** The host that it runs on. Most files do not contain this. */
  readonly machine?: HostReference;
  /** Addresses that it is bound to. Empty if it listens on all addresses. */
  readonly boundTo: readonly string[];
  /** Whether clients of a VIP need it, although it listens only on a loopback address. */
  readonly isForVip?: true;
  /** Ports besides the one in the settings. */
  readonly otherPorts?: readonly number[];
  /**
   * All ports that the program listens on, also for other services. A health check can probe any of
   * them.
   */
  readonly openPorts?: readonly number[];
  /** All addresses that HAProxy binds, also for other services, each with the words of its line. */
  readonly binds?: readonly (AddressPort & {
    readonly line: number;
    readonly words: readonly string[];
  })[];
  readonly settings: ProxyAnswers;
  /** Seconds to wait for a connection to a backend. */
  readonly connectTimeout?: number;
  /**
   * Whether it is an installer's default node proxy, which is assumed only if there is no load
   * balancer.
   */
  readonly isUsual?: true;
  /** Whether LVS rewrites the addresses, so that replies must return through it. */
  readonly usesNat?: true;
  /** Addresses in its file that are deliberately not imported, and not reported as left out. */
  readonly explained?: readonly string[];
  readonly backends: readonly {
    readonly at: FileLine;
    readonly machine: HostReference;
    /** Undefined if it is unknown. */
    readonly port: number | undefined;
    readonly standby: boolean;
  }[];
}

/** A VIP that moves between hosts. */
export interface VirtualAddressFact {
  readonly kind: 'virtual-address';
  readonly at: FileLine;
  readonly by: 'keepalived' | 'kube-vip';
  /** Its name in a list of hosts. */
  readonly name?: string;
  /**
   * The host of the file. All facts from one file share this object, even if it has no name or
   * address.
   */
  readonly machine?: HostReference;
  /** The network that the file states with the address. */
  readonly subnet?: string;
  /** The other hosts that can hold it. */
  readonly peers: readonly HostReference[];
  /** Priority of this host, from 1 to 255. */
  readonly priority?: number;
  readonly interface?: string;
  /** The interface that gets the VIP, if VRRP uses another one. */
  readonly vipInterface?: string;
  /** Addresses in its file that are deliberately not imported, and not reported as left out. */
  readonly explained?: readonly string[];
  readonly settings: VrrpAnswers | OnlyAddress;
  /** Whether a DaemonSet runs it on all masters. */
  readonly isDaemonSet?: true;
  /** Further addresses that move together with the one in the settings. */
  readonly alongside?: readonly string[];
  /** The command of keepalived's health check, unless `settings` has the check. */
  readonly command?: string;
  /** Commands that keepalived runs on a host that does not hold the VIP. */
  readonly onBackup?: readonly {
    readonly line: number;
    readonly option: string;
    readonly command: string;
  }[];
  /** Commands that keepalived runs on a host that takes over the VIP. */
  readonly onMaster?: readonly string[];
  /** The load balancer whose process is checked. */
  readonly software?: LoadBalancer['software'];
  /** A digest of what VRRP 2 sends as its password, for comparing hosts. Empty without one. */
  readonly password?: string;
  /** Settings that the design has only once, by keyword. An unknown value is undefined. */
  readonly mustMatch?: Readonly<
    Record<string, readonly [value: unknown, line?: number | undefined]>
  >;
  /** Whether kube-vip also balances the connections, with IPVS. */
  readonly usesIpvs?: true;
  /** Of a manifest of kube-vip: whether it renews its lease only at the API server on its own host. */
  readonly usesLocalApi?: boolean;
  /** Whether the masters announce it to routers, so that they need no common subnet. */
  readonly isRouted?: boolean;
  /** Faults of a VIP on the masters. */
  readonly faults?: KubeVipEndpoint['faults'];
}

/** A load balancer of a provider or of the company in front of the API servers. */
export interface CloudBalancerFact {
  readonly kind: 'cloud-balancer';
  readonly at: FileLine;
  readonly name: string;
  readonly settings: Answered<CloudLoadBalancer, 'port'>;
  /** Names of the zones that it runs in. Empty for all zones, undefined if they are unknown. */
  readonly zones: readonly string[] | undefined;
  /**
   * The masters behind it, as the `HostReference` objects of other facts. Absent if the files do
   * not state them.
   */
  readonly targets?: readonly HostReference[];
  /** The appliances of a company's own load balancer. Absent for a cloud provider's. */
  readonly devices?: readonly (PlacesInFact & { readonly name: string })[];
  /** Addresses in its file that are deliberately not imported, and not reported as left out. */
  readonly explained?: readonly string[];
}

/** A port of a load balancer in a container, and the port of the host that leads to it. */
export interface PublishedPortFact {
  readonly kind: 'published-port';
  readonly at: FileLine;
  readonly inside: number;
  readonly outside: number;
}

/** A shell script that keepalived can run. */
export interface ScriptFact {
  readonly kind: 'script';
  readonly at: FileLine;
  readonly text: string;
}

/** keepalived in a container that does not see the processes of its host. */
export interface IsolatedKeepalivedFact {
  readonly kind: 'isolated-keepalived';
  readonly at: FileLine;
  /** Absent if the file does not show it. */
  readonly machine?: HostReference;
}
