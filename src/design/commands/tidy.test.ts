import { describe, expect, it } from 'vitest';
import { indexTopology } from '../graph/topology-index.ts';
import { countCrossings } from '../layout/crossings.ts';
import { layoutTopology } from '../layout/layout-topology.ts';
import { linkGraph } from '../layout/link-graph.ts';
import type { Rect } from '../layout/rect.ts';
import type { Topology } from '../model/topology.ts';
import { topology } from '../../testing/topology-builder.ts';
import { applyCommand } from './apply.ts';
import type { Command } from './command.ts';
import { planByLinks, planTidy, scopesOf } from './tidy.ts';

function applied(design: Topology, command: Command): Topology {
  const result = applyCommand(design, command);
  if (!result.ok) throw new Error(result.reason.text.en);
  return result.topology;
}

function tidied(design: Topology, ...selection: string[]): Topology {
  const index = indexTopology(design);
  const layout = layoutTopology(index);
  return applied(design, planTidy(index, layout, scopesOf(index, layout, selection)));
}

function rectOf(design: Topology, id: string): Rect {
  const rect = layoutTopology(indexTopology(design)).shapes.get(id)?.rect;
  if (rect === undefined) throw new Error(`${id} is not drawn`);
  return rect;
}

/** Masters scattered over the canvas, one of them locked. */
function strewn(): Topology {
  const design = topology().controlPlanes(4).build();
  design.layout = {
    'host-m1': { x: 0, y: 0 },
    'host-m2': { x: 313, y: 47 },
    'host-m3': { x: 691, y: 119, locked: true },
    'host-m4': { x: 40, y: 633 },
  };
  return design;
}

describe('arranging in rows', () => {
  it('moves everything except locked shapes', () => {
    expect(tidied(strewn()).layout).toEqual({ 'host-m3': { x: 691, y: 119, locked: true } });
  });

  it('arranges a selection in place and moves nothing else', () => {
    const after = tidied(strewn(), 'host-m1', 'host-m2');
    const [first, second] = [rectOf(after, 'host-m1'), rectOf(after, 'host-m2')];
    expect(first).toMatchObject({ x: 0, y: 0 });
    expect(second.y).toBe(0);
    for (const id of ['host-m3', 'host-m4']) expect(after.layout[id]).toEqual(strewn().layout[id]);
  });

  it('arranges the contents of a selected zone', () => {
    const design = topology().zones(1).controlPlanes(2).build();
    design.layout = { 'host-m1': { x: 20, y: 54 }, 'host-m2': { x: 500, y: 300 } };
    const after = tidied(design, 'zone-a');
    expect(rectOf(after, 'host-m2').y).toBe(rectOf(after, 'host-m1').y);
  });
});

describe('arranging by links', () => {
  /** Two clusters with alternating hosts. */
  const design = topology().controlPlanes(4).loadBalancers(2).build();
  design.links = design.links.filter(
    ({ from, to }) => Number(from.slice(2)) % 2 === Number(to.slice(1)) % 2,
  );
  const index = indexTopology(design);
  const layout = layoutTopology(index);
  const scopes = scopesOf(index, layout, []);
  const graph = linkGraph(index, layout, scopes[0]?.ids ?? []);
  const crossings = (after: Topology): number => {
    const next = indexTopology(after);
    return countCrossings(next, layoutTopology(next));
  };

  it('uses the positions that it found if fewer links cross', () => {
    const column = ['host-lb1', 'host-m1', 'host-m3', 'host-lb2', 'host-m2', 'host-m4'];
    const x: Record<string, number> = { lb1: 0, m1: 0, m3: 250, lb2: 600, m2: 600, m4: 850 };
    const found = graph.children.map((node) => {
      const name = node.id.slice(5);
      return { ...node, x: x[name] ?? 0, y: name.startsWith('lb') ? 0 : 200 };
    });
    expect(found.map(({ id }) => id).toSorted()).toEqual(column.toSorted());
    const after = applied(design, planByLinks(index, layout, scopes, [found]));
    expect(crossings(design)).toBeGreaterThan(0);
    expect(crossings(after)).toBe(0);
  });

  it('keeps the rows if that does not help', () => {
    const found = graph.children.map((node) => ({ ...node, ...layout.shapes.get(node.id)?.rect }));
    const after = applied(design, planByLinks(index, layout, scopes, [found]));
    expect(after.layout).toEqual({});
  });

  it('treats domains as equal, whatever links run between them', () => {
    const zones = indexTopology(topology().zones(3).stacked(3).loadBalancers(2).build());
    const drawn = layoutTopology(zones);
    expect(linkGraph(zones, drawn, ['zone-a', 'zone-b', 'zone-c']).edges).toEqual([]);
  });
});
