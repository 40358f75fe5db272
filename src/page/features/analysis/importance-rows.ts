import type { Analysis } from '../../../verdict/analysis/exact/analysis.ts';
import { elementOfEvent } from '../../../verdict/analysis/exact/describe-event.ts';
import type { TopologyIndex } from '../../../design/graph/topology-index.ts';

export const importanceMeasures = ['fussellVesely', 'birnbaum'] as const;
export type ImportanceMeasure = (typeof importanceMeasures)[number];

export interface ImportanceRow {
  readonly id: string;
  readonly fussellVesely: number;
  readonly birnbaum: number;
  /** Probability that this part itself is down. */
  readonly unavailability: number;
}

/** Sorts everything that can fail by one importance measure, highest first. */
export function importanceRows(
  { importance, events }: Pick<Analysis, 'importance' | 'events'>,
  measure: ImportanceMeasure,
): readonly ImportanceRow[] {
  const unavailability = new Map(events.map((event) => [event.id, event.unavailability]));
  const other = importanceMeasures.find((each) => each !== measure) ?? measure;
  return (importance ?? [])
    .map(({ id, fussellVesely, birnbaum }) => ({
      id,
      fussellVesely,
      birnbaum,
      unavailability: unavailability.get(id) ?? 0,
    }))
    .toSorted((a, b) => b[measure] - a[measure] || b[other] - a[other]);
}

/**
 * Heat of each element: its share of the downtime, including its processes, from 0 to 1. Elements
 * without a positive share are left out.
 */
export function heatOf(
  index: TopologyIndex,
  importance: Analysis['importance'],
): ReadonlyMap<string, number> {
  const heat = new Map<string, number>();
  for (const { id, fussellVesely } of importance ?? []) {
    if (fussellVesely <= 0) continue;
    const element = elementOfEvent(index, id);
    heat.set(element, Math.min(1, (heat.get(element) ?? 0) + fussellVesely));
  }
  return heat;
}
