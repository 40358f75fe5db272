import type { Verdict } from './verdict.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import type { Demand } from '../../design/model/requirements/survival-goal.ts';
import { hostsLackingDecisiveLocation } from './decisive-locations.ts';
import { toleranceGapScore } from './tolerance-gap-score.ts';

/** Whether a design survives all host and zone failures that the `Demand` asks for. */
export function meetsToleranceDemand(
  { survive, kind }: Demand,
  index: TopologyIndex,
  { tolerates }: Pick<Verdict, 'tolerates'>,
): boolean {
  const { hosts, zones, hostToo } = survive;
  const both = { survive: { hosts: 0, zones: 0, hostToo }, kind };
  return (
    (tolerates.host?.tolerated ?? 0) >= hosts &&
    (tolerates[kind]?.tolerated ?? 0) >= zones &&
    (zones === 0 || hostsLackingDecisiveLocation(index, kind).length === 0) &&
    (!hostToo || toleranceGapScore(both, index) === 0)
  );
}
