import type { TopologyIndex } from '../../../../design/graph/topology-index.ts';
import { layoutInColumn } from '../../../../design/layout/column-layout.ts';
import { layoutTopology } from '../../../../design/layout/layout-topology.ts';
import type { Layout, Shape } from '../../../../design/layout/layout.ts';
import type { Position, Rect } from '../../../../design/layout/rect.ts';
import { membershipId, vipCandidateComponents } from '../../../../design/graph/connections.ts';
import { movedLane } from '../../../../design/layout/lanes.ts';
import { marginLabelX } from '../../../../picture/drawn/layer-labels.ts';

import { layoutWithEmptyRows, type EmptyRow } from './empty-rows.ts';
import { compareTopologies, type Mark } from './preview.ts';
import { layoutWithUnconfirmed, type Unsure } from './unsure.ts';
import { servicesOf, serviceWithId } from '../../../../design/services/services.ts';

/** A layout with placeholders for missing layers and for hosts or zones that are unconfirmed. */
export interface LayoutWithGaps {
  readonly layout: Layout;
  readonly emptyRows: readonly EmptyRow[];
  readonly unsure: readonly Unsure[];
}

export function layoutWithPlaceholders(
  index: TopologyIndex,
  layOut: (of: TopologyIndex) => Layout,
): LayoutWithGaps {
  return layoutWithUnconfirmed(index, (more) => layoutWithEmptyRows(more, layOut));
}

/** A design after a drop, drawn over the present one. */
export interface DropLayout extends Omit<LayoutWithGaps, 'unsure'> {
  readonly index: TopologyIndex;
  /** The elements that the drop adds or moves to another location. */
  readonly marks: ReadonlyMap<string, Mark>;
  /** The offset applied to the new layout, so that the existing rows do not move on the screen. */
  readonly shift: Position;
}

/**
 * Lays out `index`, the design after a drop, aligned with the layout `shown` on the screen.
 * @param left the right edge of the palette, in canvas units
 */
export function previewDropLayout(
  before: TopologyIndex,
  shown: Layout,
  index: TopologyIndex,
  left = -Infinity,
): DropLayout {
  const layOut = shown.isColumn === true ? layoutInColumn : layoutTopology;
  const { layout, emptyRows } = layoutWithPlaceholders(index, layOut);
  const shift = alignmentOffset(shown, layout, left);
  const shiftRect = (rect: Rect): Rect => ({ ...rect, x: rect.x + shift.x, y: rect.y + shift.y });
  const shapes = new Map(
    Array.from(layout.shapes, ([id, shape]) => [
      id,
      { ...shape, rect: shiftRect(shape.rect), ...(shape.slot && { slot: shiftRect(shape.slot) }) },
    ]),
  );
  const lanes = new Map(Array.from(layout.lanes, ([id, lane]) => [id, movedLane(lane, shift)]));
  return {
    index,
    layout: { ...layout, shapes, lanes, bounds: shiftRect(layout.bounds) },
    emptyRows: emptyRows.map(({ kind, slots }) => ({ kind, slots: slots.map(shiftRect) })),
    marks: changeMarksOf(before, index),
    shift,
  };
}

/** Whether every location is as wide as before, and at the same distance from the left. */
export function hasSameDomainColumns(shown: Layout, next: Layout): boolean {
  return [...shown.shapes.values()].every(({ id, kind, rect }) => {
    const then = next.shapes.get(id)?.rect;
    return kind !== 'failure-domain' || (then?.x === rect.x && then.width === rect.width);
  });
}

const domainShapesOf = ({ shapes }: Layout): Shape[] =>
  [...shapes.values()].filter(({ kind }) => kind === 'failure-domain');

/**
 * The offset that aligns `next` with `shown`, so that most cards keep their y and the failure
 * domains their x. Without domains, or with a new one, it aligns the centres instead. The
 * single-column layout is not shifted and grows downwards.
 */
function alignmentOffset(shown: Layout, next: Layout, left: number): Position {
  if (shown.shapes.size === 0 || shown.isColumn === true) return { x: 0, y: 0 };
  const rises = Array.from(shown.shapes.values())
    .flatMap(({ id, kind, rect }) => {
      const then = kind === 'host' ? next.shapes.get(id)?.rect : undefined;
      return then === undefined ? [] : [rect.y - then.y];
    })
    .toSorted((a, b) => a - b);
  const centreX = ({ bounds }: Layout): number => bounds.x + bounds.width / 2;
  // The smallest x offset that keeps the row labels from sliding under the palette.
  const least = Math.min(left, marginLabelX(shown.bounds)) - marginLabelX(next.bounds);
  const [[was], frames] = [domainShapesOf(shown), domainShapesOf(next)];
  const is = frames.length === domainShapesOf(shown).length ? frames[0] : undefined;
  return {
    x:
      was && is
        ? was.rect.x - is.rect.x
        : Math.round(Math.max(least, centreX(shown) - centreX(next))),
    y: rises[rises.length >> 1] ?? (was && is ? was.rect.y - is.rect.y : 0),
  };
}

function changeMarksOf(before: TopologyIndex, after: TopologyIndex): ReadonlyMap<string, Mark> {
  const marks = new Map(
    [...compareTopologies(before.topology, after.topology)].filter(([, mark]) => mark === 'added'),
  );
  for (const { id } of servicesOf(after)) if (!serviceWithId(before, id)) marks.set(id, 'added');
  for (const { id, failureDomain } of before.topology.hosts) {
    if (after.hosts.get(id)?.failureDomain === failureDomain) continue;
    for (const each of [{ id }, ...(after.componentsOnHost.get(id) ?? [])]) {
      marks.set(each.id, 'moved');
    }
  }
  for (const endpoint of after.topology.endpoints) {
    for (const { id } of vipCandidateComponents(after, endpoint)) {
      if (marks.has(endpoint.id) || marks.has(id))
        marks.set(membershipId(endpoint.id, id), 'added');
    }
  }
  return marks;
}
