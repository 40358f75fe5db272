import { withDeviceCards } from '../graph/device-cards.ts';
import type { TopologyIndex } from '../graph/topology-index.ts';
import { groupBy } from '../model/utils/group-by.ts';
import { cardLinksOf, routeLinkLanes } from './card-links.ts';
import { cardWidthOf } from './card-width.ts';
import { layoutGridOf } from './grid.ts';
import {
  layoutFromShapes,
  heightOfCard,
  kindOfCard,
  onlyRegion,
  type Layout,
  type Shape,
} from './layout.ts';
import { domainHeaderHeight } from './metrics.ts';
import type { Rect } from './rect.ts';

/** Width of the column. A phone shows it at about 100 %. */
const columnWidth = 352;
const gap = 8;
const padding = 8;
const endpointHeight = 44;
const emptyHeight = 40;

/** Shapes side by side, which share the width. */
interface Row {
  readonly shapes: readonly Pick<Shape, 'id' | 'kind' | 'hosts'>[];
  readonly height: number;
}

/**
 * Places all shapes below each other, for screens that are narrower than a design: endpoints, hosts
 * outside all locations, then each location with its hosts. Stored placements do not count.
 */
export function layoutInColumn(design: TopologyIndex): Layout {
  const index = withDeviceCards(design);
  const grid = layoutGridOf(index);
  const frameless = onlyRegion(index)?.id;
  const insets = (id: string): { readonly top: number; readonly side: number } =>
    id === '' || id === frameless
      ? { top: 0, side: 0 }
      : { top: domainHeaderHeight, side: padding };
  const rows = new Map<string, Row[]>();
  const add = (frame: string, row: Row): void => {
    const own = rows.get(frame) ?? [];
    own.push(row);
    rows.set(frame, own);
  };
  for (const { id } of index.topology.endpoints) {
    add('', { shapes: [{ id, kind: 'endpoint' }], height: endpointHeight });
  }
  const across = cardWidthOf(index) > (columnWidth - gap) / 2 - padding ? 1 : 2;
  for (const { cards } of grid.rows) {
    for (const [frame, own] of groupBy(cards, (card) => card.frame)) {
      for (let at = 0; at < own.length; at += across) {
        const some = own.slice(at, at + across);
        add(frame, {
          shapes: some.map((card) => ({ id: card.id, ...kindOfCard(card) })),
          height: Math.max(...some.map((card) => heightOfCard(index, card))),
        });
      }
    }
  }
  const children = groupBy(grid.frames, ({ parent = '' }) =>
    index.domains.has(parent) ? parent : '',
  );
  for (const frame of [...grid.frames.map(({ id }) => id).toReversed(), '']) {
    for (const { id } of children.get(frame) ?? []) {
      const inside = (rows.get(id) ?? []).reduce((sum, { height }) => sum + height + gap, -gap);
      const height = insets(id).top + Math.max(emptyHeight, inside) + insets(id).side;
      add(frame, { shapes: [{ id, kind: 'failure-domain' }], height });
    }
  }

  const placed: Shape[] = [];
  const placeRows = (parent: string, area: Rect, depth: number): void => {
    const { top, side } = insets(parent);
    let y = area.y + top;
    for (const { shapes, height } of rows.get(parent) ?? []) {
      const width = (area.width - 2 * side - (shapes.length - 1) * gap) / shapes.length;
      for (const [at, shape] of shapes.entries()) {
        const rect = { x: area.x + side + at * (width + gap), y, width, height };
        placed.push({ ...shape, parent: parent || undefined, depth, rect });
      }
      y += height + gap;
    }
  };
  placeRows('', { x: 0, y: 0, width: columnWidth, height: 0 }, 0);
  // `placeRows` appends to `placed`, so this loop also visits nested domains.
  for (const { id, kind, rect, depth } of placed) {
    if (kind === 'failure-domain') placeRows(id, rect, depth + 1);
  }
  const lanes = routeLinkLanes(cardLinksOf(index), placed);
  return { ...layoutFromShapes(index, placed, lanes, columnWidth), isColumn: true };
}
