import { assumedSubnetOf } from '../../design/graph/virtual-ips.ts';
import type { Demand, ZoneKind } from '../../design/model/requirements/survival-goal.ts';
import { providerIn } from '../../design/model/network/environment.ts';
import type { Cluster } from '../../design/model/topology.ts';

/**
 * The input of the design search: the failures that the control plane must survive, and the
 * available zones and hosts.
 */
export interface Goal extends Demand {
  readonly kind: ZoneKind;
  /** The available zones. If there is only one, only host failures are considered. */
  readonly zones: readonly GoalZone[];
  /** Round-trip time between two zones in ms, if the user has entered it. See `round-trips.ts`. */
  readonly roundTrip: number | undefined;
  /** Whether an address can move between all zones. Undefined until the user answers. */
  readonly sharedNetwork: boolean | undefined;
  /** Whether the company has a load balancer for the API, such as an F5. */
  readonly ownBalancer: boolean;
  readonly environment: Cluster['environment'];
  /** The installer of the proposed designs. By default kubeadm. */
  readonly installer?: Cluster['installer'];
  /** Number of nodes of the cluster. */
  readonly nodes: number;
  /** Maximum number of hosts for masters, etcd and load balancers. Workers do not count. */
  readonly mostHosts: number;
  /** Maximum downtime in minutes per year. Infinity for no limit. */
  readonly mostMinutes: number;
}

export interface GoalZone {
  readonly name: string;
  /** Maximum number of hosts in this zone. */
  readonly room: number;
  /** The user's existing hosts. They are used before new ones are added. */
  readonly hosts?: readonly ExistingHost[];
}

export interface ExistingHost {
  readonly name: string;
  readonly addresses: readonly string[];
}

/** The maximum numbers of zones and control plane hosts that the design search considers. */
export const mostGoalZones = 7;
export const mostGoalHosts = 15;

/** The default goal: survive any one host or zone, with three zones. */
export const usualGoal: Goal = {
  survive: { hosts: 1, zones: 1, hostToo: false },
  kind: 'zone',
  zones: zonesNamed(['zone-a', 'zone-b', 'zone-c']),
  roundTrip: undefined,
  sharedNetwork: undefined,
  ownBalancer: false,
  environment: 'on-premises',
  nodes: 100,
  mostHosts: 9,
  mostMinutes: Infinity,
};

export function zonesNamed(names: readonly string[]): readonly GoalZone[] {
  return names.map((name) => ({ name, room: mostGoalHosts }));
}

export function hasRealHosts({ zones }: Goal): boolean {
  return zones.some(({ hosts = [] }) => hosts.length > 0);
}

/** Returns the default name of the zone at index `at`: `zone-d` for 3. */
export function defaultGoalZoneName(kind: ZoneKind, at: number): string {
  return `${kind}-${String.fromCharCode(97 + at)}`;
}

/**
 * Whether one layer-2 network can span the zones. It never spans regions, or the zones of a cloud that
 * blocks VIPs.
 */
export function canShareNetwork({ kind, environment }: Goal): boolean {
  return kind !== 'region' && !providerIn(environment).blocksVip;
}

/**
 * Whether to propose designs with a VIP across the zones. Without an answer, only addresses in several
 * /24s or /64s rule them out.
 */
export function mayShareNetwork(goal: Goal): boolean {
  const addresses = goal.zones.flatMap(({ hosts = [] }) =>
    hosts.flatMap((host) => host.addresses[0] ?? []),
  );
  const isOne = new Set(addresses.map((each) => assumedSubnetOf(each))).size < 2;
  return canShareNetwork(goal) && (goal.sharedNetwork ?? isOne);
}

/** Returns the first default zone name that is not used yet. */
export function freeZoneName({ kind, zones }: Goal): string {
  const names = new Set(zones.map(({ name }) => name));
  const usual = Array.from({ length: zones.length + 1 }, (_, at) => defaultGoalZoneName(kind, at));
  return usual.find((each) => !names.has(each))!;
}

/** Whether a zone still has the name that {@link defaultGoalZoneName} gave it. */
export function hasDefaultZoneName({ name }: GoalZone): boolean {
  return /^(?:zone|rack|region)-[a-h]$/.test(name);
}

/**
 * Switches the goal to racks, zones or regions. Default names follow, and `roundTrip` is cleared
 * because it does not carry over.
 */
export function withZoneKind(goal: Goal, kind: ZoneKind): Goal {
  const zones = goal.zones.map((zone) =>
    hasDefaultZoneName(zone) ? { ...zone, name: zone.name.replace(/^[a-z]+/, kind) } : zone,
  );
  return { ...goal, kind, zones, roundTrip: undefined };
}
