import { domainChain, type TopologyIndex } from '../../../../design/graph/topology-index.ts';
import type { FailureDomain } from '../../../../design/model/topology.ts';
import { groupByDomain } from '../../../../design/graph/domains.ts';
import { references } from '../../support/references.ts';
import { ruleOnDesign } from '../../support/rule-on.ts';
import { nameList, networkSettings } from '../../../conditions/condition.ts';

/** Reports regions with masters or etcd members that have no round-trip time between them. */
export const rule = ruleOnDesign({
  id: 'failure-domain/region-spread',
  severity: 'warning',
  title: 'Missing round-trip time between regions',
  says: {
    unknown:
      'Masters or etcd members are in several regions ({regions}), but the round-trip time between the regions is not set. The etcd timeouts cannot be checked without it.',
  },
  why: 'Latency determines which timeouts etcd needs, and whether the API is usable at all. Without the round-trip time, Quorate cannot check either.',
  remedy:
    'Measure the round-trip time between the regions and enter it, or keep masters and etcd in one region.',
  references: [
    'etcd, Tuning, Time parameters: https://etcd.io/docs/v3.6/tuning/',
    references.etcdFaqRegions,
  ],
  wrong: (index) => {
    const core = [...index.controlPlanes, ...index.etcdMembers];
    const regions = groupByDomain(index, core, 'region').groups.map(({ domain }) => domain);
    const unknown = regions.filter((region) =>
      regions.some((other) => other !== region && !hasRoundTripTime(index, region, other)),
    );
    return (
      unknown.length > 0 && {
        data: { regions: nameList(unknown) },
        on: [networkSettings, ...unknown],
      }
    );
  },
  fix: null,
});

function hasRoundTripTime(index: TopologyIndex, a: FailureDomain, b: FailureDomain): boolean {
  const isInRegion = (id: string, region: FailureDomain): boolean =>
    domainChain(index, id).includes(region);
  return index.topology.network.roundTripTimes.some(
    ({ from, to }) =>
      (isInRegion(from, a) && isInRegion(to, b)) || (isInRegion(from, b) && isInRegion(to, a)),
  );
}
