import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { layoutTopology } from '../../design/layout/layout-topology.ts';

/** Sorts elements as people read them on the canvas: row by row, each from the left. */
export type CanvasOrder = <T extends { readonly id: string }>(elements: readonly T[]) => T[];

export function canvasOrder(index: TopologyIndex): CanvasOrder {
  const { shapes } = layoutTopology(index);
  return (elements) => {
    const placed = elements
      .flatMap((element) => {
        const rect = shapes.get(element.id)?.rect;
        return rect === undefined ? [] : [{ element, ...rect }];
      })
      .toSorted((a, b) => a.y - b.y);
    const rows: (typeof placed)[] = [];
    for (const each of placed) {
      const first = rows.at(-1)?.[0];
      // Moved by hand, the shapes of a row are rarely level.
      if (first !== undefined && each.y < first.y + first.height / 2) rows.at(-1)?.push(each);
      else rows.push([each]);
    }
    const missing = elements.filter(({ id }) => !shapes.has(id));
    const sorted = rows.flatMap((row) => row.toSorted((a, b) => a.x - b.x));
    return [...sorted.map(({ element }) => element), ...missing];
  };
}
