/** This file has the sizes on the canvas, in canvas units (CSS pixels at zoom 1). */
import type { Rect } from './rect.ts';
import type { TableSizes } from './table.ts';
import { widthOf } from './text-size.ts';

/** Maximum width of a host card. Cards with short names are narrower, see `card-width.ts`. */
export const hostWidth = 232;
/** Height of a host's name and address. */
export const hostHeaderHeight = 52;
/** Height of one component inside a host. */
export const componentRowHeight = 36;
export const componentRowGap = 6;
/** Padding between the edge of a host and its components, except below the header. */
export const hostPadding = 6;
/** Height of a host whose only component shares its card. */
export const cardHeight = 56;
/** Height of the extra line that names the locations on a stack of workers. */
export const stackLocationsHeight = 18;
/** Position and size of the icon on the card of a host with one component. */
export const cardIcon = { x: 4, y: 11, size: 34 } as const;
/** Height of the placeholder in a host without components. */
export const emptyHostBody = 26;
/** Height of a service on the card of its host. */
export const serviceRowHeight = 26;

/** Height that this many services add to a card. */
export const serviceRowsHeight = (count: number): number =>
  count * (serviceRowHeight + componentRowGap);

/**
 * Height of a domain's name above its contents, on a phone. Wider screens show the name below,
 * where no link passes.
 */
export const domainHeaderHeight = 34;
export const domainFootHeight = 38;
export const domainPadding = 14;

export const endpointWidth = 212;
export const endpointHeight = 52;

/** Gap between shapes in a row. */
export const shapeGap = 20;
/** Gap between rows, through which links run. */
export const rowGap = 64;
/** Gap above a row without incoming links, such as the workers. */
export const plainRowGap = 40;

export const canvasSizes: TableSizes = {
  gap: shapeGap,
  aboveFrames: 36,
  emptyFrame: 68,
  narrowestBar: endpointWidth,
  aboveBus: 18,
  belowBus: { cards: 16, frames: 8 },
};

/** Width of the icon, margins and problem badge next to a domain's name. */
const besideDomainName = 68;
const widestDomainName = 424;

/** Width of a domain with one card, or with its name if that is longer. */
export function minWidthOfDomain(cardWidth: number, name: string): number {
  const card = cardWidth + 2 * domainPadding;
  return Math.max(card, Math.min(widthOfDomainName(name) + besideDomainName, widestDomainName));
}

/** The size that a location’s title has when the canvas is zoomed out as far as names still grow. */
const zoomedOutTitle = 24.5;

/** Width of a zone whose name and only uplink stay whole when the canvas is zoomed out. */
export function minWidthWithUplink(name: string, uplink: string): number {
  const text =
    widthOf(name, { size: zoomedOutTitle, bold: true }) + widthOf(uplink, { size: zoomedOutTitle });
  return Math.min(Math.ceil(text) + besideDomainName, widestDomainName);
}

function widthOfDomainName(name: string): number {
  return Math.ceil(widthOf(name, { size: 13, bold: true }));
}

/** Where the icon and the name of a domain are, at the foot of its frame. */
export function domainNameRect({ x, y, width, height }: Rect, name: string): Rect {
  return {
    x,
    y: y + height - domainFootHeight,
    width: Math.min(width, widthOfDomainName(name) + besideDomainName - domainPadding),
    height: domainFootHeight,
  };
}

/** Height of a host with this many components and services. */
export function hostHeight(components: number, services = 0): number {
  if (services > 0)
    return (
      (components > 0 ? hostHeight(components) : hostHeaderHeight) + serviceRowsHeight(services)
    );
  if (components === 0) return hostHeaderHeight + emptyHostBody;
  if (components === 1) return cardHeight;
  return (
    hostHeaderHeight +
    components * componentRowHeight +
    (components - 1) * componentRowGap +
    hostPadding
  );
}
