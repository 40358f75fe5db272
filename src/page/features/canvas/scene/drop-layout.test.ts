import { describe, expect, it } from 'vitest';
import { indexTopology } from '../../../../design/graph/topology-index.ts';
import { domainAtPoint } from '../../../../design/layout/hit.ts';
import { layoutTopology } from '../../../../design/layout/layout-topology.ts';
import { topology, type TopologyBuilder } from '../../../../testing/topology-builder.ts';
import { planPaletteDrop, applyAddition } from '../../../store/plan-palette-drop.ts';
import type { PaletteItem } from '../../../store/session-store.ts';
import { layoutWithPlaceholders, previewDropLayout } from './drop-layout.ts';

const layoutFor = (design: TopologyBuilder) =>
  layoutWithPlaceholders(indexTopology(design.build()), layoutTopology);
const emptyLayersOf = (design: TopologyBuilder) =>
  layoutFor(design).emptyRows.map(({ kind }) => kind);

function previewDrop(design: TopologyBuilder, item: PaletteItem) {
  const built = design.build();
  const hosts = built.hosts.map((host) => ({ ...host, addresses: [] }));
  const index = indexTopology({ ...built, hosts });
  const result = applyAddition(
    index.topology,
    planPaletteDrop(index, item, {}, () => true),
  );
  if (!result.ok) throw new Error(result.reason.text.en);
  return previewDropLayout(index, layoutFor(design).layout, indexTopology(result.topology));
}

describe('empty rows', () => {
  it('are the layers that a begun design lacks', () => {
    expect(emptyLayersOf(topology())).toEqual([]);
    expect(emptyLayersOf(topology().loadBalancers(1))).toEqual(['control-plane', 'etcd']);
    expect(emptyLayersOf(topology().controlPlanes(1))).toEqual(['load-balancer', 'etcd']);
    expect(emptyLayersOf(topology().stacked(3).loadBalancers(2))).toEqual([]);
  });

  it('are no shapes, and lie in the zones if the hosts do', () => {
    const { layout, emptyRows } = layoutFor(topology().zones(3));
    expect([...layout.shapes.keys()]).toEqual(['zone-a', 'zone-b', 'zone-c']);
    const masters = emptyRows.find(({ kind }) => kind === 'control-plane')?.slots ?? [];
    expect(masters.map((slot) => domainAtPoint(layout, slot))).toEqual([...layout.shapes.keys()]);
  });
});

describe('the design after a drop', () => {
  it('keeps the rows where they are when the VIP comes above them', () => {
    const design = topology().loadBalancers(1);
    const after = previewDrop(design, { make: 'component', kind: 'load-balancer' });
    expect(after.marks.get(after.index.topology.endpoints[0]?.id ?? '')).toBe('added');
    expect(after.emptyRows).toEqual(layoutFor(design).emptyRows);
  });

  it('marks the hosts that a zone would take', () => {
    const { index, marks } = previewDrop(topology().controlPlanes(2), {
      make: 'failure-domain',
      kind: 'zone',
    });
    expect(index.topology.hosts.map(({ id }) => marks.get(id))).toEqual(['moved', 'moved']);
  });
});
