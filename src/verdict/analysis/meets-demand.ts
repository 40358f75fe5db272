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
  const survivesHosts = (tolerates.host?.tolerated ?? 0) >= survive.hosts;
  const survivesZones =
    (tolerates[kind]?.tolerated ?? 0) >= survive.zones &&
    (survive.zones === 0 || hostsLackingDecisiveLocation(index, kind).length === 0);
  return survivesHosts && survivesZones && (!survive.hostToo || survivesZoneAndHost(index, kind));
}

/** Whether the API survives each failure of one location of `kind` together with one more host. */
function survivesZoneAndHost(index: TopologyIndex, kind: Demand['kind']): boolean {
  return toleranceGapScore({ survive: { hosts: 0, zones: 0, hostToo: true }, kind }, index) === 0;
}
