import type { Message } from '../../../design/model/message.ts';
import type { Service } from '../../../design/services/services.ts';
import type { ApiState, Scenario, SideState } from '../verdict.ts';

/**
 * The shortest and longest time that a failover or delay takes, in seconds, according to the
 * configured timers.
 */
export interface Duration {
  readonly min: number;
  readonly max: number;
}

/** A VIP that another load balancer or master takes over, or that has no holder any longer. */
export interface AddressMove {
  readonly endpoint: string;
  readonly from: string | null;
  readonly to: string | null;
  /** Set if `from` keeps the VIP on another side, so that both hold it. */
  readonly isHeldByBoth?: true;
  /** Duration of the failover. `null` if no host takes the VIP over automatically. */
  readonly takes: Duration | null;
  /** Explains how `takes` follows from the timers. */
  readonly why: Message;
}

/** A temporary disruption after a failure, such as an etcd leader election. */
export interface Interruption {
  readonly what: Message;
  /** The duration. Null if it is unknown. */
  readonly takes: Duration | null;
  /** If `takes` is null, a phrase for the unknown duration: “the takeover of f5”. */
  readonly unknown?: Message;
  /**
   * Set if another device or zone of an endpoint takes over. `seconds` is undefined if the failover
   * time is unknown.
   */
  readonly takeover?: {
    readonly endpoint: string;
    /** ID of the device that takes over. Undefined if no listed device is still up. */
    readonly device: string | undefined;
    /** The text for the timeline, such as “f5-2 takes over”. */
    readonly what: Message;
    readonly seconds: number | undefined;
  };
  /**
   * What is interrupted: `writes` during an etcd election, the `controllers`, or only
   * `open-connections`. If absent, some API requests hang.
   */
  readonly affects?: 'writes' | 'controllers' | 'open-connections';
}

/** A service around the cluster that the clients of one side cannot use. */
export interface LostService extends Pick<Service, 'id' | 'kind' | 'name' | 'impact'> {
  /** Whether it still runs, on the other side of a cut. */
  readonly isRunning: boolean;
  /** IDs of the hosts on which it runs, or else with which it is down. Empty if it failed alone. */
  readonly hosts: readonly string[];
}

/** Results for one side of a partition, or for all clients if there is no partition. */
export interface SideReport {
  readonly state: SideState;
  /**
   * Location of these clients: `From zone-a`, `From everywhere else`. Null if there is only one
   * side.
   */
  readonly place: Message | null;
  /** One sentence with the location, the effect on clients and the reason. */
  readonly sentence: Message;
  readonly moves: readonly AddressMove[];
  /**
   * VIPs that stay with their current holder, although another host would hold them after a fresh
   * start (see `state`). Neither keepalived (nopreempt) nor kube-vip moves a VIP back.
   */
  readonly unmoved: readonly { readonly endpoint: string; readonly holder: string }[];
  /** Other interruptions during the change (etcd leader, health checks, controllers). */
  readonly interruptions: readonly Interruption[];
  readonly lostServices: readonly LostService[];
  /** Whether the API responds here, but clients have no DNS server left to resolve its name. */
  readonly lacksApiName: boolean;
  /** Whether workers here still run without the API, and a controller manager marks them NotReady. */
  readonly hasNotReadyWorkers: boolean;
  /** What still works and what follows (running pods, controllers, evictions). */
  readonly consequences: readonly Message[];
}

/**
 * The kind of element that a failure represents. The headline then says “One master is lost”
 * instead of a host name.
 */
export type ExampleOf = 'device' | 'load-balancer' | 'control-plane' | 'etcd';

/** A scenario with its explanation. */
export interface PlayedScenario {
  readonly scenario: Scenario;
  readonly report: ScenarioReport;
  readonly example?: ExampleOf | undefined;
}

/** Explanation of a whole scenario. */
export interface ScenarioReport {
  /** The worst state of all sides. */
  readonly api: ApiState;
  /** One sentence about all sides, for screen readers and the strip above the canvas. */
  readonly sentence: Message;
  readonly sides: readonly SideReport[];
  /** VIPs that several sides hold at the same time (VRRP split brain). */
  readonly heldTwice: readonly string[];
  /**
   * IDs of the elements that were restored in this step. The report's durations then describe their
   * recovery.
   */
  readonly returned: readonly string[];
}

export type SideOutcome = Omit<SideReport, 'consequences'>;

export interface ScenarioOutcome extends Omit<ScenarioReport, 'sides'> {
  readonly sides: readonly SideOutcome[];
}
