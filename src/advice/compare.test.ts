import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { arbitraryBrokenTopology } from '../testing/generators/arbitrary-broken-topology.ts';
import { arbitraryTopology } from '../testing/generators/arbitrary-topology.ts';
import { topology, type TopologyBuilder } from '../testing/topology-builder.ts';
import { indexTopology } from '../design/graph/topology-index.ts';
import { compareDesigns } from './compare.ts';
import type { DesignComparison, Measure } from './comparison.ts';

const compare = (a: TopologyBuilder, b: TopologyBuilder): DesignComparison =>
  compareDesigns(indexTopology(a.build()), indexTopology(b.build()));

const keyOf = (measure: Measure): string => Object.values(measure).join(' ');

const trends = ({ rows }: DesignComparison): Record<string, string> =>
  Object.fromEntries(rows.map(({ measure, trend }) => [keyOf(measure), trend]));

const balancersInOneZone = () =>
  topology('before')
    .profile('multi-zone')
    .zones(3)
    .stacked(3)
    .loadBalancers(2, { in: ['zone-a'] })
    .vip('10.0.0.9');
const balancersInTwoZones = () =>
  topology('after').profile('multi-zone').zones(3).stacked(3).loadBalancers(2).vip('10.0.0.9');

describe('comparing two designs', () => {
  it('rates both and says which is better', () => {
    const comparison = compare(balancersInOneZone(), balancersInTwoZones());
    expect([comparison.a.name, comparison.b.name]).toEqual(['before', 'after']);
    expect(comparison.a.tolerates.zone).toEqual({ tolerated: 0, elements: 3, exhaustive: true });
    expect(comparison.b.tolerates.zone).toEqual({ tolerated: 1, elements: 3, exhaustive: true });
    expect(comparison.a.components).toMatchObject({ 'load-balancer': 2, etcd: 3, worker: 0 });
    expect(trends(comparison)).toMatchObject({
      'tolerance host': 'equal',
      'tolerance zone': 'better',
      'downtime api-writable': 'better',
      hosts: 'equal',
      'diagnostics error': 'better',
    });
    expect(comparison.regressions).toEqual([]);
  });

  it('names what is worse in the second one', () => {
    const { regressions } = compare(balancersInTwoZones(), balancersInOneZone());
    expect(regressions.map(keyOf)).toEqual([
      'tolerance zone',
      'downtime api-writable',
      'downtime api-readable',
      'diagnostics error',
    ]);
  });

  it('counts the problems of either, worst first', () => {
    const { rules } = compare(balancersInOneZone(), balancersInTwoZones());
    expect(rules[0]).toMatchObject({
      rule: 'failure-domain/zone-not-survived',
      severity: 'error',
      a: 1,
      b: 0,
      trend: 'better',
    });
  });

  it('omits what neither has, and does not rate what only one has', () => {
    const comparison = compare(topology().stacked(3), balancersInTwoZones());
    expect(trends(comparison)).toMatchObject({ 'tolerance zone': 'different', hosts: 'different' });
    expect(trends(comparison)).not.toHaveProperty('tolerance rack');
    expect(trends(comparison)).not.toHaveProperty('components worker');
  });

  it('finds any design equal to itself', async () => {
    await fc.assert(
      fc.property(fc.oneof(arbitraryTopology(), arbitraryBrokenTopology()), (design) => {
        const comparison = compareDesigns(indexTopology(design), indexTopology(design));
        const unknown = Object.values(comparison.a.tolerates).filter(
          (figure) => figure?.exhaustive === false,
        );
        const unequal = comparison.rows.filter(({ trend }) => trend !== 'equal');
        expect(unequal).toHaveLength(unknown.length);
        expect(comparison.regressions).toEqual([]);
      }),
    );
  });
});

it('does not punish drawing the zones, but deleting them', () => {
  const bare = () => topology().stacked(3).loadBalancers(2).vip('10.0.0.9');
  const zoned = () => topology().zones(3).stacked(3).loadBalancers(2).vip('10.0.0.9');
  expect(compare(bare(), zoned()).regressions).toEqual([]);
  expect(trends(compare(zoned(), bare()))['tolerance zone']).toBe('worse');
});
