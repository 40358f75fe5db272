import { type FrontKind, fittingFronts } from '../../design/commands/layers/front.ts';
import { lacksFront } from '../../design/graph/sketch.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { isLikelyInCloud } from '../../design/model/environment.ts';
import { sayVerdict } from '../statement/say-verdict.ts';
import { bestRepair } from './advise.ts';
import { needsOtherFront } from './moves.ts';

/**
 * The front of the best repair. If a design needs a front but has no such repair, for example a sketch,
 * the first one that fits. Undefined if its front can stay.
 */
export function recommendedFront(index: TopologyIndex): FrontKind | undefined {
  const repair = bestRepair(index);
  const isNeeded =
    lacksFront(index) || needsOtherFront(index) || (repair === undefined && hasDoubtfulVip(index));
  return repair?.front ?? (isNeeded ? fittingFronts(index)[0] : undefined);
}

/** Whether the verdict still asks if a VIP can move, in a design that is likely in a cloud. */
function hasDoubtfulVip(index: TopologyIndex): boolean {
  return (
    isLikelyInCloud(index.topology) &&
    sayVerdict(index).facts.some(({ fact }) => fact === 'movable-address' || fact === 'subnet')
  );
}
