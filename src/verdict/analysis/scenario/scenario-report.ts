import type { Message } from '../../../design/model/message.ts';
import type { ApiState, Scenario, SideState } from '../verdict.ts';

/** Seconds from the failure to the change, from the timers of the configs. */
export interface Duration {
  readonly min: number;
  readonly max: number;
}

/** A VIP that another load balancer or master takes over, or that has no holder any longer. */
export interface AddressMove {
  readonly endpoint: string;
  readonly from: string | null;
  readonly to: string | null;
  /** `null` if nothing takes over, or nothing automatically. */
  readonly takes: Duration | null;
  /** The formula for the time, with its figures. */
  readonly why: Message;
}

/** Something that does not work for a while. */
export interface Interruption {
  readonly what: Message;
  /** Null if nobody has stated the time. */
  readonly takes: Duration | null;
  /** Then the name of that time: “the takeover of f5”. */
  readonly unknown?: Message;
  /** Another part of an endpoint takes over, after this many seconds if somebody has said so. */
  readonly takeover?: {
    readonly endpoint: string;
    /** Absent if the endpoint names no device that is left. */
    readonly device: string | undefined;
    /** “f5-2 takes over” */
    readonly what: Message;
    readonly seconds: number | undefined;
  };
  /** `writes`: etcd elects a leader. Without it, some requests hang. */
  readonly affects?: 'writes' | 'controllers';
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
  /** What still works and what follows (running pods, controllers, evictions). */
  readonly consequences: readonly Message[];
}

/** What a failed host is an example of, for “One master is lost”. */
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
  /** Ids of what had failed before and works again. The times are those of its return. */
  readonly returned: readonly string[];
}

export type SideOutcome = Omit<SideReport, 'consequences'>;

export interface ScenarioOutcome extends Omit<ScenarioReport, 'sides'> {
  readonly sides: readonly SideOutcome[];
}
