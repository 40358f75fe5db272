import type { TopologyIndex } from '../../../../design/graph/topology-index.ts';
import { soleComponent } from '../../../../design/layout/layout-topology.ts';
import { boundsOf, type Position, type Rect, type Size } from '../../../../design/layout/rect.ts';
import { kindFamilyOf, kindOf, type KindFamily } from '../../../platform/react/kind-icon.tsx';

/** Free space around the design on the minimap, in CSS pixels. */
const margin = 8;
/** Shapes lower than this on the minimap are left out, in CSS pixels. */
const least = 0.5;

/** Converts canvas to minimap coordinates: `map = canvas * scale + origin`. */
export interface MapPlace {
  readonly scale: number;
  readonly origin: Position;
}

/** Centres the whole design on a minimap of the given size, at the largest possible scale. */
export function placeOnMap(rects: Iterable<Rect>, { width, height }: Size): MapPlace {
  const bounds = boundsOf(rects);
  const scale = Math.min(
    (width - 2 * margin) / Math.max(bounds.width, 1),
    (height - 2 * margin) / Math.max(bounds.height, 1),
  );
  return {
    scale,
    origin: {
      x: (width - bounds.width * scale) / 2 - bounds.x * scale,
      y: (height - bounds.height * scale) / 2 - bounds.y * scale,
    },
  };
}

/** One outline per family of shapes, in drawing order. */
export function mapOutlines(
  index: TopologyIndex,
  rects: ReadonlyMap<string, Rect>,
  { scale, origin }: MapPlace,
): readonly (readonly [KindFamily, string])[] {
  const outlines = new Map<KindFamily, string>([
    ['place', ''],
    ['host', ''],
  ]);
  for (const [id, rect] of rects) {
    // Clusters are in the margin, and a host with one component looks like that component.
    const only = index.hosts.has(id) ? soleComponent(index, id) : undefined;
    const kind = only?.kind ?? kindOf(index, id);
    if (kind === undefined || kind === 'etcd-cluster' || rect.height * scale < least) continue;
    const [x, y, width, height] = [
      rect.x * scale + origin.x,
      rect.y * scale + origin.y,
      rect.width * scale,
      rect.height * scale,
    ].map((each) => Math.round(each * 10) / 10);
    const family = kindFamilyOf(kind);
    const outline = `M${x} ${y}h${width}v${height}h-${width}z`;
    outlines.set(family, (outlines.get(family) ?? '') + outline);
  }
  return [...outlines];
}

/** The visible part of the canvas as a frame on the minimap, which always stays partly visible. */
export function frameOnMap(view: Rect, { scale, origin }: MapPlace, map: Size): Rect {
  const width = view.width * scale;
  const height = view.height * scale;
  const within = (at: number, length: number, room: number): number =>
    Math.max(margin / 2 - length, Math.min(room - margin / 2, at));
  return {
    x: within(view.x * scale + origin.x, width, map.width),
    y: within(view.y * scale + origin.y, height, map.height),
    width,
    height,
  };
}
