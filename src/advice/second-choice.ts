import type { TopologyIndex } from '../design/graph/topology-index.ts';
import { lossAcceptanceOf, type LossAcceptance } from './accept-loss.ts';
import { repairInPlace, type Repair } from './advise.ts';

/** What a user can do who does not want the best repair. */
export type SecondChoice =
  | { readonly is: 'inPlace' | 'withoutHosts'; readonly repair: Repair }
  | { readonly is: 'accept'; readonly acceptance: LossAcceptance };

/**
 * Returns the first of these that exists: the repair within the drawn locations, the repair without
 * new hosts, and the acceptance of the loss. None of them adds a location.
 * @param repairs the result of `advise`
 */
export function secondChoiceOf(
  index: TopologyIndex,
  [best, second]: readonly Repair[],
): SecondChoice | undefined {
  const inPlace = repairInPlace(index);
  if (inPlace && best?.newLocations) return { is: 'inPlace', repair: inPlace };
  if (best?.addsHosts && second?.addsHosts === false && second.newLocations === undefined)
    return { is: 'withoutHosts', repair: second };
  const acceptance = lossAcceptanceOf(index);
  return acceptance && { is: 'accept', acceptance };
}
