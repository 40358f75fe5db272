import { computeVerdict } from '../analysis/compute-verdict.ts';
import { toleranceKinds } from '../analysis/verdict.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import type { Sign, SaidVerdict } from './statement.ts';

/** One sign for hosts, and one for each kind of location that is survived or fatal. */
export function survivalSigns(
  index: TopologyIndex,
  likely: TopologyIndex,
  { state, fatal }: Omit<SaidVerdict, 'signs'>,
): readonly Sign[] {
  const [sure, hoped] = [computeVerdict(index).tolerates, computeVerdict(likely).tolerates];
  return toleranceKinds.flatMap((kind): Sign[] => {
    const { tolerated, exhaustive } = hoped[kind] ?? {};
    if (kind === 'component' || tolerated === undefined) return [];
    const isKnown = state !== 'depends' && sure[kind]?.tolerated === tolerated;
    if (tolerated > 0) return [{ kind, count: tolerated, state: isKnown ? 'good' : 'open' }];
    const isFatal = kind === 'host' || fatal.some((id) => index.domains.get(id)?.kind === kind);
    return isFatal ? [{ kind, count: 1, state: isKnown && exhaustive ? 'bad' : 'open' }] : [];
  });
}
