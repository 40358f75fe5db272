import type { TopologyIndex } from '../graph/topology-index.ts';
import type { Component, FailureDomain, Host } from '../model/topology.ts';
import type { GridCard } from './grid.ts';
import type { LinkLane } from './lanes.ts';
import { layerKeyOf, layerOfHost } from './layers.ts';
import {
  cardHeight,
  cardIcon,
  componentRowGap,
  componentRowHeight,
  hostHeaderHeight,
  hostHeight,
  hostPadding,
  serviceRowsHeight,
  stackLocationsHeight,
} from './metrics.ts';
import { boundsOf, type Rect } from './rect.ts';
import type { Shape, ShapeKind } from './shape.ts';
import { locationsIn } from '../model/storage.ts';
import { externalServiceShapes, hostedServiceShapes, servicesOnCard } from './service-shapes.ts';

export type { Shape, ShapeKind };

export interface Layout {
  /** All shapes by id. A parent always precedes its contents. */
  readonly shapes: ReadonlyMap<string, Shape>;
  /** Maps each host and component in a collapsed stack to the id of that stack. */
  readonly stackOf: ReadonlyMap<string, string>;
  /** The routes of the links that run downwards, by connection id. */
  readonly lanes: ReadonlyMap<string, LinkLane>;
  /** The smallest rectangle around all shapes. */
  readonly bounds: Rect;
  /** Whether everything is in one column, for a narrow screen. */
  readonly isColumn?: true;
}

/**
 * Returns the shape that shows an element: its own, or the collapsed stack of workers that contains
 * it.
 */
export function visibleShapeOf({ shapes, stackOf }: Layout, id: string): Shape | undefined {
  return shapes.get(stackOf.get(id) ?? id);
}

/** Maps shape ids to element ids. A stack expands to all its hosts. */
export function elementsShownBy({ shapes }: Layout, ids: Iterable<string>): string[] {
  return [...ids].flatMap((id) => shapes.get(id)?.hosts ?? shapes.get(id)?.service?.id ?? id);
}

/** The components of a host in the order that a request passes them. */
export function orderedHostComponents(index: TopologyIndex, host: string): readonly Component[] {
  return (index.componentsOnHost.get(host) ?? []).toSorted(
    (a, b) => kindOrder.indexOf(a.kind) - kindOrder.indexOf(b.kind),
  );
}

const kindOrder: readonly Component['kind'][] = [
  'load-balancer',
  'control-plane',
  'etcd',
  'worker',
];

/**
 * Returns the region that contains the whole design, if any. It is drawn without a frame, which
 * would add no information.
 */
export function onlyRegion(index: TopologyIndex): FailureDomain | undefined {
  const { hosts } = index.topology;
  const roots = locationsIn(index.topology).filter(
    ({ parent }) => !index.domains.has(parent ?? ''),
  );
  const [region] = roots;
  if (roots.length !== 1 || region?.kind !== 'region') return undefined;
  const placed = hosts.every(({ failureDomain }) => index.domains.has(failureDomain ?? ''));
  return placed && index.domainsIn.has(region.id) ? region : undefined;
}

/** The component that shares the card of its host, because it is the only one there. */
export function soleComponent(index: TopologyIndex, host: string): Component | undefined {
  const components = index.componentsOnHost.get(host);
  return components?.length === 1 ? components[0] : undefined;
}

export function heightOfCard(index: TopologyIndex, { id, hosts, frame }: GridCard): number {
  const services = servicesOnCard(
    index,
    hosts.map((host) => host.id),
  ).length;
  if (hosts.length === 1) return hostHeight(index.componentsOnHost.get(id)?.length ?? 0, services);
  const locations = undrawnLocations(index, hosts, frame).length > 0 ? stackLocationsHeight : 0;
  return cardHeight + locations + serviceRowsHeight(services);
}

/**
 * The vertical offset of an etcd host's card from the card of `master` that aligns their etcd
 * members.
 */
export function etcdCardOffset(index: TopologyIndex, master: string, host: string): number {
  const layer = layerOfHost(index, index.componentsOnHost.get(host));
  if (!layer.startsWith('etcd:')) return 0;
  const memberCentreY = (card: string): number => {
    const components = orderedHostComponents(index, card);
    const row = components.findIndex((each) => layerKeyOf(index, each) === layer);
    return components.length === 1 ? cardHeight / 2 : componentRowTop(row) + componentRowHeight / 2;
  };
  return Math.max(0, memberCentreY(master) - memberCentreY(host));
}

function componentRowTop(row: number): number {
  return hostHeaderHeight + row * (componentRowHeight + componentRowGap);
}

/**
 * Returns, for each host of a stack, its location if that is not drawn as a frame. The stack's card
 * names these locations instead.
 */
export function undrawnLocations(
  { domains }: TopologyIndex,
  hosts: readonly Host[],
  frame = '',
): FailureDomain[] {
  return hosts.flatMap(({ failureDomain: id = '' }) =>
    id === frame ? [] : (domains.get(id) ?? []),
  );
}

/** Returns the `kind` of a card's shape (host or stack), and for a stack its host ids. */
export function kindOfCard({ hosts }: GridCard): Pick<Shape, 'kind' | 'hosts'> {
  return hosts.length > 1 ? { kind: 'stack', hosts: hosts.map(({ id }) => id) } : { kind: 'host' };
}

/**
 * Builds the `Layout` from the `placed` domains, hosts and endpoints, adding a shape for each
 * component and service.
 * @param columnWidth the width of a single-column layout
 */
export function layoutFromShapes(
  index: TopologyIndex,
  placed: readonly Shape[],
  lanes: Layout['lanes'],
  columnWidth?: number,
): Layout {
  const shapes = new Map(placed.map((shape) => [shape.id, shape]));
  const stackOf = new Map<string, string>();
  for (const shape of placed) {
    if (shape.kind === 'host')
      for (const part of componentShapes(index, shape)) shapes.set(part.id, part);
    for (const host of shape.hosts ?? []) {
      stackOf.set(host, shape.id);
      for (const { id } of index.componentsOnHost.get(host) ?? []) stackOf.set(id, shape.id);
    }
  }
  const rects = placed.map(({ rect }) => rect);
  const external = externalServiceShapes(index, boundsOf(rects), columnWidth);
  for (const shape of [...hostedServiceShapes(index, placed), ...external])
    shapes.set(shape.id, shape);
  return {
    shapes,
    stackOf,
    lanes,
    bounds: boundsOf([...rects, ...external.map(({ rect }) => rect)]),
  };
}

function componentShapes(index: TopologyIndex, host: Shape): Shape[] {
  const components = orderedHostComponents(index, host.id);
  const { x, y, width } = host.rect;
  return components.map(({ id }, row) => ({
    id,
    kind: 'component',
    parent: host.id,
    depth: host.depth + 1,
    rect:
      components.length === 1
        ? { x: x + cardIcon.x, y: y + cardIcon.y, width: cardIcon.size, height: cardIcon.size }
        : {
            x: x + hostPadding,
            y: y + componentRowTop(row),
            width: width - 2 * hostPadding,
            height: componentRowHeight,
          },
  }));
}
