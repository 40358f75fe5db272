import { type FrontKind, fittingFronts } from '../../design/commands/layers/front.ts';
import { lacksFront } from '../../design/graph/sketch.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { bestRepair } from './advise.ts';
import { needsOtherFront } from './moves.ts';

/**
 * The front of the best repair. If a design needs a front but has no such repair, for example a sketch,
 * the first one that fits. Undefined if its front can stay.
 */
export function recommendedFront(index: TopologyIndex): FrontKind | undefined {
  const isNeeded = lacksFront(index) || needsOtherFront(index);
  return bestRepair(index)?.front ?? (isNeeded ? fittingFronts(index)[0] : undefined);
}
