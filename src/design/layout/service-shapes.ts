import type { TopologyIndex } from '../graph/topology-index.ts';
import { renderMessage } from '../model/message.ts';
import { groupBy } from '../model/utils/group-by.ts';
import { externalServices, servicesOf, servicesOn, type Service } from '../services/services.ts';
import type { Shape } from './shape.ts';
import { hostPadding, hostWidth, serviceRowHeight, serviceRowsHeight } from './metrics.ts';
import type { Rect } from './rect.ts';
import { widthOf } from './text-size.ts';

/** The most lines of addresses on the card of an external service. */
export const mostAddressLines = 2;

const card = { leastWidth: 136, mostWidth: 280, besideText: 40, height: 42, line: 19, gap: 12 };
/** The gap between the design and the external services, beside and without row labels. */
const stripGap = { wide: 28, column: 8 };

/** The services of a card's hosts, each with the ids of those hosts that run it. */
export function servicesOnCard(
  index: TopologyIndex,
  hosts: readonly string[],
): NonNullable<Shape['service']>[] {
  if (servicesOf(index).length === 0) return [];
  const all = hosts.flatMap((host) => servicesOn(index, host).map(({ id }) => ({ id, host })));
  return Array.from(
    groupBy(all, ({ id }) => id),
    ([id, own]) => ({ id, hosts: own.map(({ host }) => host) }),
  );
}

/** The width of a service's name in pixels. It is measured in English, as a layout has no language. */
export const serviceNameWidth = ({ name }: Service, size: number): number =>
  widthOf(renderMessage(name, 'en'), { size, bold: true });

/**
 * One row for each service at the foot of each card. A service's first row has the service's id, so
 * that the selection, the focus and the rename field find it.
 */
export function hostedServiceShapes(index: TopologyIndex, placed: readonly Shape[]): Shape[] {
  const seen = new Set<string>();
  return placed.flatMap(({ id: parent, kind, hosts = [parent], rect, depth }) => {
    if (kind !== 'host' && kind !== 'stack') return [];
    const services = servicesOnCard(index, hosts);
    const bottom = rect.y + rect.height;
    return services.map((service, row): Shape => {
      const id = seen.has(service.id) ? `${parent} ${service.id}` : service.id;
      seen.add(service.id);
      const y = bottom - serviceRowsHeight(services.length - row);
      const [x, width] = [rect.x + hostPadding, rect.width - 2 * hostPadding];
      const own = { x, y, width, height: serviceRowHeight };
      return { id, kind: 'service', service, parent, depth: depth + 1, rect: own };
    });
  });
}

/**
 * The cards of the external services, in lines below `above`.
 * @param columnWidth the width of a single-column layout, which each card then fills
 */
export function externalServiceShapes(
  index: TopologyIndex,
  above: Rect,
  columnWidth?: number,
): Shape[] {
  const services = externalServices(index);
  const lines = Math.max(0, ...services.map(({ addresses }) => addresses.length));
  const height = card.height + card.line * Math.min(lines, mostAddressLines);
  const right = above.x + (columnWidth ?? Math.max(above.width, 3 * hostWidth));
  const gap = columnWidth === undefined ? card.gap : stripGap.column;
  let x = above.x;
  let y = above.y + above.height + (columnWidth === undefined ? stripGap.wide : gap);
  return services.map((service): Shape => {
    const width = columnWidth ?? externalCardWidth(service);
    if (x + width > right) [x, y] = [above.x, y + height + gap];
    const { id } = service;
    const rect = { x, y, width, height };
    x += width + gap;
    return { id, kind: 'service', service: { id, hosts: [] }, parent: undefined, depth: 0, rect };
  });
}

function externalCardWidth(service: Service): number {
  // Texts are measured at the size that they have when the view is zoomed out.
  const addresses = service.addresses.map((each) => widthOf(each, { size: 18.5 }));
  const text = Math.max(serviceNameWidth(service, 18), ...addresses);
  return Math.min(card.mostWidth, Math.max(card.leastWidth, Math.ceil(text) + card.besideText));
}
