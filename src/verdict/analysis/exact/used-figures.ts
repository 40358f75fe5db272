import type { TopologyIndex } from '../../../design/graph/topology-index.ts';
import { failureModelOf } from '../structure/failure-model.ts';
import { planEvents } from './events.ts';
import { figureInfos, type FigureInfo } from './figures.ts';

export interface UsedFigures {
  /** The assumptions behind the availability of the design. */
  readonly figures: readonly FigureInfo[];
  /** Elements with their own figure. */
  readonly overrides: number;
}

export function usedFigures(index: TopologyIndex): UsedFigures {
  const events = planEvents(failureModelOf(index));
  const used = new Set(events.flatMap(({ overridden, figure }) => (overridden ? [] : [figure])));
  return {
    figures: figureInfos.filter(({ key }) => used.has(key)),
    overrides: events.filter(({ overridden }) => overridden).length,
  };
}
