import type { Command } from '../../../../design/commands/command.ts';
import { hasPositions, pinSiblings, withPinned } from '../../../../design/commands/pin.ts';
import type { TopologyIndex } from '../../../../design/graph/topology-index.ts';
import { toRelative } from '../../../../design/layout/hit.ts';
import type { Layout } from '../../../../design/layout/layout-topology.ts';
import { cardWidthOf } from '../../../../design/layout/card-width.ts';
import {
  domainPadding,
  endpointHeight,
  endpointWidth,
  hostHeaderHeight,
} from '../../../../design/layout/metrics.ts';
import type { Position } from '../../../../design/layout/rect.ts';
import { placeItem } from '../../../store/place-item.ts';
import type { PaletteItem } from '../../../store/session-store.ts';
import type { DropSpot } from './spot.ts';

/**
 * Returns the command for a dropped palette entry. If the user places shapes by hand, the new one
 * goes to the pointer. In a table, the layout decides.
 */
export function dropCommand(
  index: TopologyIndex,
  layout: Layout,
  item: PaletteItem,
  spot: DropSpot,
  point: Position,
): Command {
  const corner = cornerFor(item, point, cardWidthOf(index));
  if (spot.host !== undefined && item.make === 'component') {
    return placeItem(item, { host: spot.host });
  }
  const container = item.make === 'endpoint' ? undefined : spot.domain;
  const free = hasPositions(index, layout, container);
  const command = placeItem(item, {
    failureDomain: container,
    ...(free && { absolute: corner, position: toRelative(layout, container, corner) }),
  });
  return free
    ? withPinned(index, command, pinSiblings(index, layout, [container], new Set()))
    : command;
}

/** Upper left corner of a new shape, so that its header is centred on the pointer. */
function cornerFor(item: PaletteItem, point: Position, cardWidth: number): Position {
  const [width, head] = {
    'failure-domain': [cardWidth + 2 * domainPadding, hostHeaderHeight],
    host: [cardWidth, hostHeaderHeight],
    component: [cardWidth, hostHeaderHeight],
    endpoint: [endpointWidth, endpointHeight],
  }[item.make] as [number, number];
  return { x: Math.round(point.x - width / 2), y: Math.round(point.y - head / 2) };
}
