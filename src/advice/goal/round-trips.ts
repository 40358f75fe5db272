import { azureRoundTrip } from './azure-regions.ts';
import type { Goal } from './goal.ts';

/**
 * Returns the round-trip time in ms between the zones at two indexes: the user's value, or
 * Azure's figure for regions. Undefined if unknown.
 */
export function roundTripBetween(goal: Goal, one: number, other: number): number | undefined {
  const { roundTrip, kind, environment, zones } = goal;
  if (roundTrip !== undefined || kind !== 'region') return roundTrip;
  const [a = '', b = ''] = [zones[one]?.name, zones[other]?.name];
  return environment === 'azure' ? azureRoundTrip(a, b) : undefined;
}

/** The shortest and the longest round trip. Undefined unless all are known. */
export function roundTripRange(goal: Goal): readonly [least: number, most: number] | undefined {
  const all = goal.zones.flatMap((_, one) =>
    Array.from({ length: one }, (__, other) => roundTripBetween(goal, one, other)),
  );
  const known = all.filter((each) => each !== undefined);
  if (known.length === 0 || known.length < all.length) return undefined;
  return [Math.min(...known), Math.max(...known)];
}
