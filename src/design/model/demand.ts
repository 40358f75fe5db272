import type { zoneKinds } from './schema/checks.ts';
import type { Profile, Topology, FailureDomainKind } from './topology.ts';

/** The kinds of locations for which Quorate finds new designs. */
export type ZoneKind = (typeof zoneKinds)[number];

/** Failures that the API must survive. */
export interface Survival {
  /** Any so many hosts at the same time. */
  readonly hosts: number;
  /** Any so many zones at the same time. */
  readonly zones: number;
  /** Any one host more while a zone is down, for example during an upgrade. */
  readonly hostToo: boolean;
}

export interface Demand {
  readonly survive: Survival;
  readonly kind: FailureDomainKind;
}

/** Whether a kind of location is a whole site, and not a part of one. */
export function isSiteKind(kind: FailureDomainKind): boolean {
  return kind === 'zone' || kind === 'region';
}

/** Profiles are ready goals. */
const ready: Readonly<Record<Profile, Survival>> = {
  learning: { hosts: 0, zones: 0, hostToo: false },
  production: { hosts: 1, zones: 0, hostToo: false },
  'multi-zone': { hosts: 1, zones: 1, hostToo: false },
};

/** How a design stores a demand: as the profile that it equals, or beside the closest one. */
export function storedDemand({
  survive,
  kind,
}: Demand): Pick<Topology['checks'], 'profile' | 'goal'> {
  const { hosts, zones, hostToo } = survive;
  const profile =
    zones > 0 && isSiteKind(kind) ? 'multi-zone' : hosts > 0 ? 'production' : 'learning';
  const equal = ready[profile];
  const isReady = Math.max(hosts, zones) === equal.hosts && zones === equal.zones && !hostToo;
  if (isReady && kind === 'zone') return { profile };
  return { profile, goal: { hosts, zones, ...(hostToo && { hostToo }), kind } };
}

/** What a design must survive: its own goal, or that of its profile. */
export function demandOf({ goal, profile }: Topology['checks']): Demand {
  if (goal === undefined) return { survive: ready[profile], kind: 'zone' };
  const { hosts, zones, hostToo = false, kind = 'zone' } = goal;
  return { survive: { hosts, zones, hostToo }, kind };
}
