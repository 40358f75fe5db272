import { minutesPerYear, type Analysis, type Importance } from './analysis.ts';

/**
 * How much each event matters while the region works that holds everything. That region would
 * otherwise have nearly the whole share of the downtime. Null if the analysis exceeded its budget.
 */
export function ownImportance({
  importance,
  availability,
}: Pick<Analysis, 'importance' | 'availability'>): readonly Importance[] | null {
  const known = availability.find((each) => each?.service === 'api-writable');
  if (importance === null || known?.own.region == null) return importance;
  const { own, unavailability } = known;
  const up = 1 - own.regionMinutesPerYear / minutesPerYear;
  const share = own.unavailability === 0 ? 0 : unavailability / (up * own.unavailability);
  return importance
    .filter(({ id }) => id !== own.region)
    .map(({ id, birnbaum, fussellVesely }) => ({
      id,
      birnbaum: birnbaum / up,
      fussellVesely: fussellVesely * share,
    }));
}
