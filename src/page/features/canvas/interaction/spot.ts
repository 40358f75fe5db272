import { nearestAllowedContainer } from '../../../../design/commands/parts/paste.ts';
import type { TopologyIndex } from '../../../../design/graph/topology-index.ts';
import { domainAtPoint, hostAtPoint } from '../../../../design/layout/hit.ts';
import type { Layout } from '../../../../design/layout/layout.ts';
import { boundsOf, containsPoint, type Position } from '../../../../design/layout/rect.ts';
import { isDevice } from '../../../../design/model/load-balancing/devices.ts';
import type { DropPlace } from '../../../store/place-item.ts';
import type { PaletteChoice } from '../../../store/session-store.ts';
import { noteOwnerAt } from '../notes/note-owner.ts';
import { parentAfterDrag } from './parent-after-drag.ts';

/** The host and failure domain at a point, which a shape can be dropped into. */
export interface DropSpot {
  readonly host?: string | undefined;
  readonly domain?: string | undefined;
  /**
   * Set while a new failure domain is dragged over the host cards. The preview then does not move
   * the cards, so that the user can aim at one.
   */
  readonly isAmongCards?: true;
}

/** A dragged shape, with its new location and upper left corner. */
export interface Moved {
  readonly id: string;
  readonly spot: DropSpot;
  readonly corner: Position;
}

/** Id of the shape to highlight as the target. Also identifies the spot. */
export function spotTarget(spot: DropSpot): string | undefined {
  return spot.host ?? spot.domain;
}

/**
 * Where a palette entry would go: components, services and locations onto hosts,
 * endpoints outside everything. A host that
 * already has a component of this kind is skipped, because the ports would conflict. The component
 * gets a new host next to it.
 * @param shown the layout on the screen, if that is a preview. A host counts only where both layouts
 *   have it, so that the target does not change back and forth.
 */
export function paletteDropSpot(
  index: TopologyIndex,
  layout: Layout,
  item: PaletteChoice,
  point: Position,
  shown: Layout = layout,
): DropSpot {
  if (item.make === 'endpoint') return {};
  if (item.make === 'note') {
    const owner = noteOwnerAt(layout, point);
    return index.hosts.has(owner ?? '') ? { host: owner } : { domain: owner };
  }
  const coming = new Set(Array.from(shown.shapes.keys()).filter((id) => !index.elements.has(id)));
  const domain = domainAtPoint(shown, point, coming);
  if (item.make === 'failure-domain') {
    const cards = [...layout.shapes.values()].flatMap(({ kind, rect }) =>
      kind === 'host' ? [rect] : [],
    );
    if (cards.length === 0 || !containsPoint(boundsOf(cards), point))
      return { domain: nearestAllowedContainer(index, item.kind, domain) };
    const target = index.hosts.get(hostAtPoint(layout, point) ?? '');
    return target === undefined
      ? {
          domain: nearestAllowedContainer(index, item.kind, domainAtPoint(layout, point)),
          isAmongCards: true,
        }
      : { host: target.id, domain: target.failureDomain, isAmongCards: true };
  }
  const host = hostAt(layout, point);
  if (item.make === 'host' || host === undefined || host !== hostAtPoint(shown, point)) {
    return { domain };
  }
  if (item.make === 'service') return { host, domain };
  const there = index.componentsOnHost.get(host) ?? [];
  return there.some(({ kind }) => kind === item.kind) ? { domain } : { host, domain };
}

/** Where a dragged shape would go. Shapes in `moving` are dragged too and cannot be the target. */
export function shapeDropSpot(
  index: TopologyIndex,
  layout: Layout,
  id: string,
  point: Position,
  moving: ReadonlySet<string> = new Set([id]),
): DropSpot {
  if (index.endpoints.has(id)) return {};
  const host = index.components.has(id) ? hostAt(layout, point, moving) : undefined;
  const domain = domainAtPoint(layout, point, moving);
  if (index.domains.has(id)) return { domain: parentAfterDrag(index, layout, id, domain, point) };
  // A component that leaves a shared host keeps its location, whose frame has little room for a drop.
  const from = index.components.get(id)?.host ?? '';
  const isSplitOff = host === undefined && (index.componentsOnHost.get(from)?.length ?? 0) > 1;
  return {
    host,
    domain: domain ?? (isSplitOff ? index.hosts.get(from)?.failureDomain : undefined),
  };
}

export function toDropPlace({ host, domain }: DropSpot): DropPlace {
  return { host, failureDomain: domain };
}

/**
 * The host at `point`, unless it is a load balancer device. Quorate installs nothing on a device,
 * so no component can be dropped there.
 */
function hostAt(layout: Layout, point: Position, except?: ReadonlySet<string>): string | undefined {
  const host = hostAtPoint(layout, point, except);
  return host !== undefined && isDevice(host) ? undefined : host;
}
