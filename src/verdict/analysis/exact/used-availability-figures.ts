import type { TopologyIndex } from '../../../design/graph/topology-index.ts';
import { failureModelOf } from '../structure/failure-model.ts';
import { failureEventsOf } from './events.ts';
import { figureInfos, type FigureInfo } from './figures.ts';

export interface UsedFigures {
  /** The default availabilities that apply to this design. */
  readonly figures: readonly FigureInfo[];
  /** Number of elements for which the user has set an availability. */
  readonly overrides: number;
}

export function usedAvailabilityFigures(index: TopologyIndex): UsedFigures {
  const events = failureEventsOf(failureModelOf(index));
  const used = new Set(events.flatMap(({ overridden, figure }) => (overridden ? [] : [figure])));
  return {
    figures: figureInfos.filter(({ key }) => used.has(key)),
    overrides: events.filter(({ overridden }) => overridden).length,
  };
}
