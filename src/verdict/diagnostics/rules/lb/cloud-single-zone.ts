import type { TopologyIndex } from '../../../../design/graph/topology-index.ts';
import type { CloudLoadBalancer, FailureDomain } from '../../../../design/model/topology.ts';
import { domainsOfKind, groupByDomain } from '../../../../design/graph/domains.ts';
import { ruleOnCloudBalancer } from '../../support/rule-on.ts';
import { nameList } from '../../../conditions/condition.ts';

export const rule = ruleOnCloudBalancer({
  id: 'lb/cloud-single-zone',
  severity: 'warning',
  title: 'Cloud load balancer in one zone',
  says: {
    oneZone:
      '“{endpoint}” runs only in {zone}, but the masters are in {zones}. If {zone} is lost, clients cannot reach any master through this load balancer.',
  },
  why: 'If the load balancer’s zone fails, the API is unreachable, even if masters in other zones are healthy. The SLA for a single zone is also lower: AWS commits to 99.9% in one zone and 99.99% across several.',
  remedy:
    'Extend the load balancer to every zone that has a master. If your provider does not support that, use a DNS name that points to the masters instead.',
  weakPoint: 'setting',
  restatesLoss: true,
  references: ['AWS, Elastic Load Balancing Service Level Agreement, 25 July 2022'],
  needs: { zone: onlyZoneOf },
  wrong: (endpoint, { index, zone }) => {
    const zones = zonesOfMasters(index);
    return (
      zones.length > 1 && {
        data: { zone: zone.name, zones: nameList(zones) },
        on: [endpoint, zone],
      }
    );
  },
  fix: (endpoint, { index }) => {
    const masters = zonesOfMasters(index);
    return {
      suggestion: 'Extend it to {zones}',
      data: { zones: nameList(masters) },
      patch: { zones: [...new Set([...endpoint.zones, ...masters.map(({ id }) => id)])] },
    };
  },
});

/** Zones that contain masters, in the order of the first master. */
function zonesOfMasters(index: TopologyIndex): FailureDomain[] {
  return groupByDomain(index, index.controlPlanes, 'zone').groups.map(({ domain }) => domain);
}

/**
 * Returns the load balancer's zone if it has only one. Without zones, it covers the whole region.
 */
function onlyZoneOf(index: TopologyIndex, { zones }: CloudLoadBalancer): FailureDomain | undefined {
  const [only, ...others] = new Set(zones);
  if (others.length > 0) return undefined;
  return domainsOfKind(index, 'zone').find(({ id }) => id === only);
}
