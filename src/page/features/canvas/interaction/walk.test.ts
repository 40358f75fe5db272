import { describe, expect, it } from 'vitest';
import { indexTopology } from '../../../../design/graph/topology-index.ts';
import { layoutTopology } from '../../../../design/layout/layout-topology.ts';
import { soleComponent } from '../../../../design/layout/layout.ts';
import { templates } from '../../../../design/model/templates/registry.ts';
import type { Topology } from '../../../../design/model/topology.ts';
import { drawnRects } from '../scene/drawn-ids.ts';
import { nextShape, type Direction } from './walk.ts';
import { withOneRegion } from '../../../../testing/designs/one-region.ts';

const directions: readonly Direction[] = ['left', 'right', 'up', 'down'];

function createWalker(topology: Topology): {
  ids: readonly string[];
  step: (from: string, direction: Direction) => string | undefined;
  named: (name: string, ...way: readonly Direction[]) => string | undefined;
} {
  const index = indexTopology(topology);
  const layout = layoutTopology(index);
  const rects = drawnRects(layout, []);
  const step = (from: string, direction: Direction): string | undefined =>
    nextShape(layout, rects, from, direction);
  const nameOf = (id: string | undefined): string | undefined => {
    const element = index.elements.get(id ?? '');
    return element !== undefined && 'name' in element ? String(element.name) : undefined;
  };
  return {
    ids: [...rects.keys()].filter(
      (id) => soleComponent(index, index.components.get(id)?.host ?? '')?.id !== id,
    ),
    step,
    named: (name, ...way) => {
      const start = [...index.domains.values(), ...index.hosts.values()].find(
        (each) => each.name === name,
      )?.id;
      return nameOf(way.reduce<string | undefined>((at, to) => at && step(at, to), start));
    },
  };
}

describe('the arrow keys', () => {
  it.each(templates.map(({ id, build }) => [id, build] as const))(
    'reach every shape of %s from every other',
    (_id, build) => {
      const { ids, step } = createWalker(build());
      for (const start of ids) {
        const reached = new Set([start]);
        for (const id of reached) {
          for (const direction of directions) {
            const next = step(id, direction);
            if (next !== undefined) reached.add(next);
          }
        }
        expect(
          ids.filter((id) => !reached.has(id)),
          `from ${start}`,
        ).toEqual([]);
      }
    },
  );

  it('enter a zone, pass it and leave it', () => {
    const build = templates.find(({ id }) => id === 'stacked-3-zones')?.build;
    if (build === undefined) throw new Error('no such starter');
    const { named } = createWalker(withOneRegion(build()));
    expect(named('region-1', 'down')).toBe('zone-a');
    expect(named('zone-a', 'right')).toBe('zone-b');
    expect(named('zone-b', 'left')).toBe('zone-a');
    expect(named('zone-a', 'down', 'up')).toBe('zone-a');
    expect(named('zone-a', 'up')).toBe('region-1');
  });
});
