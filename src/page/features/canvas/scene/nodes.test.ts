import { describe, expect, it } from 'vitest';
import { indexTopology } from '../../../../design/graph/topology-index.ts';
import { layoutTopology } from '../../../../design/layout/layout-topology.ts';
import type { Topology } from '../../../../design/model/topology.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { layerLabels } from '../../../../picture/drawn/layer-labels.ts';
import { reuseUnchanged } from './keep-same.ts';
import { createCachedNodeMaker, buildCanvasNodes, type MakeNode, type NodeInput } from './nodes.ts';
import type { CanvasNode } from './node-types.ts';
import { withDraggedPositions } from './with-dragged.ts';
import { dimmed } from './with-focus.ts';

function nodesFor(
  document: Topology,
  patch: Partial<NodeInput> = {},
  make?: MakeNode,
): CanvasNode[] {
  const index = indexTopology(document);
  const layout = layoutTopology(index);
  const input: NodeInput = {
    index,
    layout,
    language: 'en',
    labels: layerLabels(index, layout, 'en', []),
    selection: new Set(),
    severities: new Map(),
    counts: new Map(),
    marks: new Map(),
    played: undefined,
    ...patch,
  };
  return buildCanvasNodes(input, make);
}

const document = topology()
  .domain('region', 'north')
  .zones(2, 'north')
  .stacked(2)
  .loadBalancers(1)
  .vip('10.0.0.100')
  .build();

describe('buildCanvasNodes', () => {
  it('tells screen readers that a card is selected if its only component is', () => {
    const told = (id: string): string[] =>
      nodesFor(document, { selection: new Set([id]) })
        .filter(({ domAttributes: aria }) => aria?.['aria-selected'] && !aria['aria-hidden'])
        .map((node) => node.id);
    const { loadBalancers, controlPlanes } = indexTopology(document);
    expect(told(loadBalancers[0]!.id)).toEqual([loadBalancers[0]!.host]);
    expect(told(controlPlanes[0]!.id)).toEqual([controlPlanes[0]!.id]);
  });

  it('lists every parent before its children', () => {
    const nodes = nodesFor(document);
    const at = new Map(nodes.map(({ id }, position) => [id, position]));
    const early = nodes.filter(
      ({ id, parentId }) =>
        parentId !== undefined && (at.get(parentId) ?? Infinity) > (at.get(id) ?? -1),
    );
    expect(early).toEqual([]);
    expect(nodes.find(({ id }) => id === 'm1')?.parentId).toBe('host-m1');
    expect(nodes.find(({ id }) => id === 'host-m1')?.parentId).toBe('zone-a');
  });

  it('contains the nesting level, because all shapes are siblings in the page', () => {
    const levels = new Map(
      nodesFor(document).map(({ id, domAttributes }) => [id, domAttributes?.['aria-level']]),
    );
    const chain = ['north', 'zone-a', 'host-m1', 'm1'].map((id) => levels.get(id));
    expect(chain).toEqual([1, 2, 3, 4]);
  });

  it('invites a drop onto an empty host, but not onto one that a preview removes', () => {
    const spare = topology().host('spare').build();
    const marks = new Map([['host-spare', 'removed' as const]]);
    expect(nodesFor(spare)[0]?.data).toMatchObject({ empty: true });
    expect(nodesFor(spare, { marks })[0]?.data).toMatchObject({ empty: false });
  });

  it('positions shapes relative to their parents', () => {
    const layout = layoutTopology(indexTopology(document));
    const nodes = new Map(nodesFor(document).map((node) => [node.id, node]));
    for (const { id, rect, parent } of layout.shapes.values()) {
      const outer = parent === undefined ? { x: 0, y: 0 } : layout.shapes.get(parent)?.rect;
      expect(nodes.get(id)?.position).toEqual({
        x: rect.x - (outer?.x ?? 0),
        y: rect.y - (outer?.y ?? 0),
      });
    }
  });

  it('reuses a node only while it would look the same', () => {
    const make = createCachedNodeMaker();
    const plain = topology().workers(1).build();
    const host = plain.hosts[0]?.id ?? '';
    const wide = { ...plain, layout: { [host]: { x: 0, y: 0, width: 400 } } };
    const drawn = nodesFor(wide, {}, make);
    expect(nodesFor(wide, {}, make).every((node, at) => node === drawn[at])).toBe(true);
    // Only the card around the component shrinks. Its links must follow.
    expect(nodesFor(plain, {}, make)).toEqual(nodesFor(plain));
  });

  it('keeps the data of shapes that a longer name only moves', () => {
    const make = createCachedNodeMaker();
    const other = (design: Topology) =>
      nodesFor(design, {}, make).find(({ id }) => id === 'host-m2');
    const before = other(document);
    const hosts = document.hosts.map((host) =>
      host.id === 'host-m1' ? { ...host, name: 'a-name-that-needs-a-wider-card' } : host,
    );
    const after = other({ ...document, hosts });
    expect(after?.width).toBeGreaterThan(before?.width ?? Infinity);
    expect(after?.data).toBe(before?.data);
  });

  it('dims unrelated shapes in focus mode', () => {
    const nodes = nodesFor(document, { related: new Set(['host-m1']) });
    expect(nodes.filter((node) => node.className !== dimmed)).toMatchObject([{ id: 'host-m1' }]);
  });

  it('lets a finger drag only selected shapes', () => {
    const nodes = nodesFor(document, { touch: 'phone', selection: new Set(['host-m1']) });
    expect(nodes.filter((node) => node.draggable !== false)).toMatchObject([{ id: 'host-m1' }]);
  });

  it('moves dragged shapes to the pointer and above the others', () => {
    const nodes = nodesFor(document);
    const dragged = withDraggedPositions(nodes, new Map([['host-m1', { x: 5, y: 7 }]]));
    const node = dragged.find(({ id }) => id === 'host-m1');
    const other = dragged.find(({ id }) => id === 'host-m2');
    expect(node?.position).toEqual({ x: 5, y: 7 });
    expect(node?.zIndex ?? 0).toBeGreaterThan(other?.zIndex ?? 0);
    expect(dragged.filter((each, at) => each !== nodes[at]).map(({ id }) => id)).toEqual([
      'host-m1',
      'm1',
      'e1',
    ]);
    expect(withDraggedPositions(nodes, new Map())).toBe(nodes);
  });

  it('draws a cluster in the margin, where it cannot be moved', () => {
    const nodes = nodesFor(topology().controlPlanes(3).externalEtcd(3).build());
    expect(nodes.find(({ type }) => type === 'cluster')).toMatchObject({
      id: 'etcd',
      draggable: false,
      data: { title: 'etcd', needs: 'needs 2 of 3' },
    });
  });

  it('renders only the shapes that an edit changed', () => {
    const before = nodesFor(document);
    const renamed = structuredClone(document);
    const host = renamed.hosts.find(({ id }) => id === 'host-m1');
    if (host !== undefined) host.name = 'other';
    const after = reuseUnchanged(before, nodesFor(renamed));
    expect(after.filter((node, at) => node !== before[at]).map(({ id }) => id)).toEqual([
      'host-m1',
    ]);
  });
});
