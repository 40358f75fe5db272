import { minutesPerYear, type Analysis, type Importance } from './analysis.ts';

/**
 * Rescales the importance of each event, assuming that the region around the whole cluster is up.
 * That region would otherwise dominate the downtime. Null if the analysis exceeded its budget.
 */
export function importanceWithoutRegion({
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
