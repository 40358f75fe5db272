/**
 * Results of the exact analysis, as plain data that can be sent to and from a worker. The id of an
 * event is the id of the failing part: an element, a process (`component:process`), or the space of
 * an etcd cluster (`cluster:space`).
 */

/** Minutes of a year of 365.25 days. */
export const minutesPerYear = 525_960;

/** Services of the API. Each has its own availability. */
export const services = ['api-writable', 'api-readable', 'controllers'] as const;
/**
 * - `api-writable`: every request is answered, reads and writes.
 * - `api-readable`: the same, but etcd may be out of space and accept only reads and deletes.
 * - `controllers`: controller manager and scheduler work, whether or not clients reach the API.
 */
export type ClusterService = (typeof services)[number];

/** A part that can fail independently of all others. */
export interface FailureEvent {
  readonly id: string;
  /** Kind of the element (`zone`, `host`, `etcd`, `cloud-lb` …), `process` or `space`. */
  readonly kind: string;
  /** Probability that the part itself is down, more than 0. */
  readonly unavailability: number;
  /**
   * Whether the user set this element's availability, instead of using the default for its kind.
   */
  readonly overridden: boolean;
}

export interface ServiceAvailability {
  readonly service: ClusterService;
  /** Probability that the service is unavailable, 0 to 1. Exact except for rounding. */
  readonly unavailability: number;
  /** Unavailability times 525,960, the minutes of a year of 365.25 days. */
  readonly minutesPerYear: number;
  readonly own: OwnDowntime;
}

/**
 * The downtime without outages of the region that contains the whole cluster. No layout avoids
 * those, and they would hide the differences between designs.
 */
export interface OwnDowntime {
  /** Probability that the service is unavailable while the enclosing region is up. */
  readonly unavailability: number;
  readonly minutesPerYear: number;
  /** ID of the region that contains the whole cluster. Null if there is none. */
  readonly region: string | null;
  /** Minutes per year that the enclosing region is down. */
  readonly regionMinutesPerYear: number;
  /**
   * Whether the availability figures used are realistic. False if one is only a provider's SLA or a
   * guess, which is no basis for buying hosts.
   */
  readonly isMeasured: boolean;
  /**
   * Whether a single failure can cause a partial outage, in which some requests fail. It counts as
   * full downtime.
   */
  readonly countsPartial: boolean;
}

/**
 * One part of a group of cut sets. A set takes `choose` different `blocks`, and one element from
 * each.
 */
export interface CutSetPart {
  readonly choose: number;
  readonly blocks: readonly (readonly string[])[];
}

/** Similar minimal cut sets of one order: "any 2 of etcd-1, etcd-2, etcd-3". */
export interface CutSetGroup {
  readonly order: number;
  /** Number of sets in the group. */
  readonly count: number;
  readonly parts: readonly CutSetPart[];
  /** One cut set of the group, as event IDs. */
  readonly example: readonly string[];
}

export interface CutSets {
  /**
   * Number of minimal cut sets with 1, 2, 3 … elements, without trailing zeros. Empty if no failure
   * makes the API unavailable. If the design is unavailable as drawn, the only cut set is the empty
   * one.
   */
  readonly countByOrder: readonly bigint[];
  /** Highest order that was counted completely before the budget ended. `null` if all were. */
  readonly completeUpTo: number | null;
}

/** How much one event matters for API writes. */
export interface Importance {
  readonly id: string;
  /**
   * P(unavailable if the part has failed) - P(unavailable if it is up). Negative if failing helps.
   */
  readonly birnbaum: number;
  /**
   * Fussell–Vesely importance: the share of the unavailability that would disappear if the part
   * never failed, (U - U(never fails)) / U, as in probabilistic risk assessment (NUREG/CR-3385).
   */
  readonly fussellVesely: number;
}

/** Why a result is missing or only a bound. */
export type Limit = 'bdd-budget' | 'cut-set-budget' | 'availability-budget';

export interface Analysis {
  /** Whether the API is available without any failure. */
  readonly available: boolean;
  readonly events: readonly FailureEvent[];
  /** One entry per service, in the order of {@link services}. `null` if the budget was exceeded. */
  readonly availability: readonly (ServiceAvailability | null)[];
  readonly cutSets: CutSets;
  /**
   * The smallest minimal cut sets in groups, for as many orders as could be listed. Sorted by
   * order, then by share of the downtime, largest first.
   */
  readonly groups: readonly CutSetGroup[];
  /**
   * How much each event contributes to the downtime, most important first. `null` if the budget was
   * exceeded.
   */
  readonly importance: readonly Importance[] | null;
  readonly limits: readonly Limit[];
}
