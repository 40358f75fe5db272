import { expect, it } from 'vitest';
import { topology, type TopologyBuilder } from '../../testing/topology-builder.ts';
import { indexTopology } from '../graph/topology-index.ts';
import { layoutGridOf } from './grid.ts';

function gridSummary(builder: TopologyBuilder) {
  const { frames, rows } = layoutGridOf(indexTopology(builder.build()));
  const workers = rows.find(({ layer }) => layer === 'worker')?.cards ?? [];
  return { frames: frames.length, stacks: workers.map(({ hosts }) => hosts.length) };
}

it('puts two workers side by side only while the table is narrow', () => {
  expect(gridSummary(topology().zones(3).stacked(3).workers(6)).stacks).toEqual([1, 1, 1, 1, 1, 1]);
  expect(gridSummary(topology().zones(4).stacked(3).workers(8)).stacks).toEqual([2, 2, 2, 2]);
});

it('stacks no workers in a small table', () => {
  expect(gridSummary(topology().stacked(1).workers(5)).stacks).toEqual([1, 1, 1, 1, 1]);
  expect(gridSummary(topology().stacked(1).workers(6)).stacks).toEqual([6]);
});

it('stacks two workers if long names make the table wide', () => {
  const design = topology()
    .zones(3)
    .stacked(3)
    .workers(6)
    .with(({ hosts }) => {
      for (const host of hosts) host.name = `shop-prod-${host.name}`;
    });
  expect(gridSummary(design).stacks).toEqual([2, 2, 2]);
});

it('leaves out the zones with only workers if no name would be readable', () => {
  expect(gridSummary(topology().zones(12).stacked(3).workers(24)).frames).toBe(12);
  expect(gridSummary(topology().zones(15).stacked(3).workers(30))).toEqual({
    frames: 3,
    stacks: [2, 2, 2, 24],
  });
});

it.each([3, 5, 7, 9])('draws each new hypervisor next to %i masters', (masters) => {
  const design = topology().zones(3).stacked(masters).workers(6).build();
  for (let count = 1; count <= 12; count++) {
    const added = Array.from({ length: count }, (_, at) => ({
      ...design.failureDomains[at % 3]!,
      id: `esx-${at}`,
      kind: 'hypervisor' as const,
      parent: design.failureDomains[at % 3]!.id,
    }));
    const failureDomains = [...design.failureDomains, ...added];
    expect(layoutGridOf(indexTopology({ ...design, failureDomains })).frames).toHaveLength(
      3 + count,
    );
  }
});
