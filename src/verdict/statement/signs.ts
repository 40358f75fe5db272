import { verdictIfPlacedApart } from './placed-apart.ts';
import { allGuessedFacts } from './place-facts.ts';
import { toleranceKinds } from '../analysis/verdict.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import type { Sign, SaidSurvival } from './statement.ts';
import { colourOfStates } from '../analysis/colour-of-states.ts';
import { onlyServingDevice, singlePointsOfFailure } from './fatal-losses.ts';

/**
 * Returns the badges that summarise the verdict in pictures: one for hosts, and one for each kind
 * of failure domain whose loss is survived or fatal.
 */
export function verdictBadgesOf(
  index: TopologyIndex,
  likely: TopologyIndex,
  { state, fatal, losesRequests }: Omit<SaidSurvival, 'signs'>,
): readonly Sign[] {
  const [sure, hoped] = [
    verdictIfPlacedApart(index).tolerates,
    verdictIfPlacedApart(likely).tolerates,
  ];
  const isStated = allGuessedFacts(index).length === 0;
  const losses = singlePointsOfFailure(likely, verdictIfPlacedApart(likely));
  const signs = toleranceKinds.flatMap((kind): Sign[] => {
    const { tolerated, exhaustive } = hoped[kind] ?? {};
    if (kind === 'component' || tolerated === undefined) return [];
    const isKnown = state !== 'depends' && sure[kind]?.tolerated === tolerated;
    if (kind === 'host' && onlyServingDevice(likely) !== undefined) return [];
    if (tolerated > 0)
      return [{ kind, count: tolerated, state: isKnown && isStated ? 'good' : 'open' }];
    const isFatal = kind === 'host' || fatal.some((id) => index.domains.get(id)?.kind === kind);
    if (!isFatal) return [];
    const colour = colourOfStates(losses.flatMap((loss) => (loss.kind === kind ? loss.state : [])));
    const known = colour === 'amber' ? 'partly' : 'bad';
    return [{ kind, count: 1, state: isKnown && exhaustive ? known : 'open' }];
  });
  // Add a badge for programs only if no other badge shows the failure that the verdict's sentence
  // reports.
  const own = losesRequests ? 'partly' : 'bad';
  const isProgram =
    state !== 'depends' &&
    (losesRequests || state === 'fails') &&
    losses.some(
      (loss) => loss.kind === 'component' && (losesRequests || loss.state.api === 'unavailable'),
    );
  const isShown = signs.some((sign) => sign.state === own);
  return isProgram && !isShown ? [...signs, { kind: 'component', count: 1, state: own }] : signs;
}
