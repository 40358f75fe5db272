import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { indexTopology } from '../../graph/topology-index.ts';
import type { Topology } from '../../model/topology.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { applyCommand } from '../apply.ts';
import { planHostSpread } from './spread-hosts.ts';

function afterSpread(design: Topology, ids: Iterable<string>): Topology {
  const command = planHostSpread(indexTopology(design), ids);
  if (command === undefined) return design;
  const result = applyCommand(design, command);
  if (!result.ok) throw new Error(result.reason.text.en);
  return result.topology;
}

/** The sorted numbers of hosts per zone that run a component of `kind`. */
function hostsPerZone(design: Topology, kind: string): number[] {
  const on = new Set(design.components.flatMap((each) => (each.kind === kind ? [each.host] : [])));
  return design.failureDomains
    .filter((domain) => domain.kind === 'zone')
    .map(({ id }) => design.hosts.filter((h) => on.has(h.id) && h.failureDomain === id).length)
    .toSorted();
}

const allHostIds = (design: Topology): string[] => design.hosts.map(({ id }) => id);

describe('planHostSpread', () => {
  it('spreads each kind of host evenly with the fewest moves', () => {
    const design = topology()
      .zones(3)
      .stacked(3, { in: ['zone-a'] })
      .build();
    const after = afterSpread(design, allHostIds(design));
    expect(hostsPerZone(after, 'control-plane')).toEqual([1, 1, 1]);
    const moved = after.hosts.filter((host, n) => host !== design.hosts[n]);
    expect(moved).toHaveLength(2);
    expect(after.hosts[0]?.failureDomain).toBe('zone-a');
  });

  it('moves the hosts of selected components, and no others', () => {
    const design = topology()
      .zones(2)
      .controlPlanes(4, { in: ['zone-a'] })
      .build();
    const after = afterSpread(design, ['m1', 'm2']);
    expect(after.hosts.filter((host) => host.failureDomain === 'zone-b')).toHaveLength(1);
    expect(after.hosts[3]).toBe(design.hosts[3]);
  });

  it('offers nothing if hosts are spread evenly or there is only one zone', () => {
    const even = topology().zones(3).stacked(3).build();
    expect(planHostSpread(indexTopology(even), allHostIds(even))).toBeUndefined();
    const one = topology().zones(1).stacked(3).build();
    expect(planHostSpread(indexTopology(one), allHostIds(one))).toBeUndefined();
  });

  it('leaves zones that differ by at most one host, from any start', async () => {
    const zone = fc.constantFrom('zone-a', 'zone-b', 'zone-c');
    await fc.assert(
      fc.property(fc.array(zone, { maxLength: 9 }), fc.array(zone, { maxLength: 4 }), (m, lb) => {
        const builder = topology().zones(3);
        if (m.length > 0) builder.controlPlanes(m.length, { in: m });
        if (lb.length > 0) builder.loadBalancers(lb.length, { in: lb });
        const design = builder.build();
        const after = afterSpread(design, allHostIds(design));
        for (const kind of ['control-plane', 'load-balancer']) {
          const [least = 0, , most = 0] = hostsPerZone(after, kind);
          expect(most - least).toBeLessThanOrEqual(1);
        }
        expect(planHostSpread(indexTopology(after), allHostIds(after))).toBeUndefined();
      }),
    );
  });
});
