import { canvasPath } from '../../../../design/layout/link-path.ts';
import type { RouteEnd } from '../../../../design/layout/route-link.ts';
import type { LinkEnd } from '../scene/lines.ts';
import type { CanvasLink } from '../scene/links.ts';
import type { Placed } from './placed.ts';

export interface PlacedLink {
  readonly link: CanvasLink;
  /** SVG path. */
  readonly way: string;
  readonly path: Path2D;
}

/** The paths of the links between placed shapes. A link with a missing end is skipped. */
export function placeLinks(placed: Placed, links: readonly CanvasLink[]): PlacedLink[] {
  return links.flatMap((link) => {
    const from = endOf(placed, link.source, link.data?.source);
    const to = endOf(placed, link.target, link.data?.target);
    if (from === undefined || to === undefined) return [];
    const last = known.get(link);
    if (last !== undefined && sameEnd(last.from, from) && sameEnd(last.to, to))
      return [last.placed];
    const [way] = canvasPath(from, to, link.data?.kind, link.data?.lane, link.data?.detour);
    const made = { link, way, path: new Path2D(way) };
    known.set(link, { from, to, placed: made });
    return [made];
  });
}

/** Last path of each link. */
const known = new WeakMap<CanvasLink, { from: RouteEnd; to: RouteEnd; placed: PlacedLink }>();

function sameEnd(a: RouteEnd, b: RouteEnd): boolean {
  return a.shape === b.shape && a.card === b.card;
}

function endOf(placed: Placed, id: string, end: LinkEnd | undefined): RouteEnd | undefined {
  const shape = placed.get(id);
  if (shape === undefined) return undefined;
  return {
    shape: shape.rect,
    card: placed.get(end?.host ?? id)?.rect ?? shape.rect,
    first: end?.first ?? true,
    last: end?.last ?? true,
  };
}
