import type { zoneKinds } from './schema/checks.ts';
import type { Profile, Topology } from './topology.ts';

/** What fails as a whole. All texts call it by its own name. */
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
  readonly kind: ZoneKind;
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
    zones > 0 && kind !== 'rack' ? 'multi-zone' : hosts > 0 ? 'production' : 'learning';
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
