import type { Duration } from './scenario-report.ts';
import type { VerdictColour } from '../colour-of-states.ts';

/**
 * State of an element during a simulation. `failed`: failed itself. `dead`: down because its host
 * or domain is. `unreachable`: running in a zone that has lost its only uplink. `unusable`: running,
 * but useless. `impaired`: only partly working.
 */
export type ShapeFailure = 'failed' | 'dead' | 'unreachable' | 'unusable' | 'impaired';

/** Why a shape is shown as down or impaired, as a key of the texts under `simulation.why`. */
export type FailureReason =
  | 'failed'
  | 'above'
  | 'line'
  | 'disks'
  | 'stopped'
  | 'processes'
  | 'space'
  | 'writes'
  | 'quorum'
  | 'leader'
  | 'store'
  | 'backends'
  | 'holder'
  | 'twice'
  | 'sides';

/** Everything that the simulation shows on one shape. Flat, so that it can be compared quickly. */
export interface PlayedShape {
  readonly fate?: ShapeFailure;
  readonly why?: FailureReason;
  /** Detail for the reason: the name of the failed location, or of processes. */
  readonly about?: string;
  /** Of an etcd cluster: voters that are up, all voters, and the quorum. */
  readonly up?: number;
  readonly voters?: number;
  readonly quorum?: number;
  /** The most voters that reach each other, if a partition or a lost uplink makes them fewer than `up`. */
  readonly connected?: number;
  /** Whether this member leads etcd, while a cut leaves other members without a leader. */
  readonly leads?: true;
  /** Whether requests are still sent to this element, and fail. */
  readonly losesRequests?: boolean;
  /** Names of the VIPs that this element holds. */
  readonly holds?: string;
  /** Names of the VIPs that this element lost in the last step. */
  readonly lost?: string;
  /** Whether this element took over a VIP, or the work of another device, in the last step. */
  readonly took?: boolean;
  /** Time that the takeover needs. */
  readonly takes?: Duration;
  /**
   * Names of the locations that this element cannot reach. An empty string if it is completely
   * isolated.
   */
  readonly cutFrom?: string;
}

/**
 * State of a link during a simulation. `carries`: it connects a VIP to its holder. `open`: whether
 * it works depends on an open question. `loses`: it still sends requests to a target that cannot
 * answer.
 */
export type PlayedLink = 'failed' | 'dead' | 'cut' | 'carries' | 'open' | 'loses';

/** A VIP that moves from one shape to another. */
export interface PlayedMove {
  readonly endpoint: string;
  readonly from: string;
  readonly to: string;
}

export interface PlayedScene {
  /** The simulated state of each element, by ID. Unaffected elements are omitted. */
  readonly shapes: ReadonlyMap<string, PlayedShape>;
  /** The colour of the result. Absent if no failure is simulated. */
  readonly colour?: VerdictColour;
  readonly moves: readonly PlayedMove[];
  readonly link: (line: PlayedLine) => PlayedLink | undefined;
}

/** The properties of a link that the simulation needs. */
export interface PlayedLine {
  readonly id: string;
  readonly from: string;
  readonly to: string;
  /** For the link of a VIP: the process at its end that holds the address. */
  readonly process?: 'keepalived' | 'kube-vip' | undefined;
}
