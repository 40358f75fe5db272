import { useStore } from '@xyflow/react';
import { useMemo, useState, type CSSProperties } from 'react';
import { boundsOf, type Rect } from '../../../../design/layout/rect.ts';
import { createKeeper } from '../scene/keep-same.ts';
import type { CanvasLink } from '../scene/links.ts';
import { createNamer } from '../scene/name-shapes.ts';
import type { CanvasNode } from '../scene/nodes.ts';
import type { Scene } from '../scene/use-scene.ts';
import { iconZoom } from '../view/text-steps.ts';
import {
  linksForReactFlow,
  liveLinksForReactFlow,
  nodesForReactFlow,
  shapesIn,
} from './nodes-for-react-flow.ts';
import { createPlacer, type Placed } from './placed.ts';
import type { PaintedSheet } from './sheet.ts';
import { useLiveElements, type PressPainted } from './use-live-elements.ts';
import { useMarquee } from './use-marquee.ts';
import { useSheet } from './use-sheet.ts';

/** Below this zoom, a large design is painted. */
export const farZoom = 0.45;
/** With more shapes, React Flow gets only those it needs. 100 already take half a frame. */
export const manyShapes = 100;

/** Below this zoom, the dots that start a link are shown only on the selected shape. */
const dotsZoom = 0.2;

/** Attributes that the style sheet of a painted canvas needs. */
export function paintedProps({ zoom }: PaintedSheet): {
  'data-overview': 'near' | 'far';
  style: CSSProperties;
} {
  return {
    'data-overview': zoom < dotsZoom ? 'far' : 'near',
    style: { '--unscaled': 1 / zoom } as CSSProperties,
  };
}

export interface LargeCanvas {
  readonly nodes: readonly CanvasNode[];
  readonly links: readonly CanvasLink[];
  /** Whether these are only a part of the design. */
  readonly large: boolean;
  /** The painted picture. Undefined if all visible shapes have elements. */
  readonly painted:
    | { readonly placed: Placed; readonly sheet: PaintedSheet; readonly caught: readonly string[] }
    | undefined;
}

const nobody: Placed = new Map();

/**
 * Selects the nodes and links for React Flow, which spends time on each of them with every
 * movement. Of a large design, it gets those near the view. Zoomed out, when all are in view, it
 * gets only those in use and the rest is painted.
 */
export function useLargeCanvas(scene: Scene, onPress: PressPainted): LargeCanvas {
  const large = scene.nodes.length > manyShapes;
  const far = useStore((state) => state.transform[2] < farZoom);
  const painted = large && far;
  const [place] = useState(createPlacer);
  const placed = useMemo(() => (large ? place(scene.nodes) : nobody), [large, place, scene.nodes]);
  const bounds = useBounds(placed);
  const { sheet, view } = useSheet(large, bounds);
  const { ids: live, pointed } = useLiveElements(painted, placed, scene.links, view, onPress);
  const hasIcons = useStore((state) => !large || state.transform[2] >= iconZoom);
  const shown = useMemo(
    () => (painted ? live : shapesIn(placed, sheet.rect, hasIcons)),
    [painted, live, placed, sheet, hasIcons],
  );
  const [keepLinks] = useState(() => createKeeper<CanvasLink>());
  const liveLinks = useMemo(
    () => (painted ? keepLinks(liveLinksForReactFlow(scene.links, live)) : undefined),
    [painted, live, scene.links, keepLinks],
  );
  const links = useMemo(
    () => liveLinks ?? linksForReactFlow(scene.links, placed, sheet.rect),
    [liveLinks, scene.links, placed, sheet],
  );
  const [name] = useState(createNamer);
  const { nodes, say } = scene;
  const held = useMemo(
    () =>
      name(
        large ? nodesForReactFlow(nodes, shown, links) : nodes,
        say,
        painted ? pointed : undefined,
      ),
    [large, nodes, shown, links, name, say, painted, pointed],
  );
  const caught = useMarquee(painted, placed);
  if (!large) return { nodes: held, links: scene.links, large, painted: undefined };
  return { nodes: held, links, large, painted: painted ? { placed, sheet, caught } : undefined };
}

/** Bounding box of all shapes. The object changes only if the box does. */
function useBounds(placed: Placed): Rect {
  const { x, y, width, height } = useMemo(
    () => boundsOf(Array.from(placed.values(), ({ rect }) => rect)),
    [placed],
  );
  return useMemo(() => ({ x, y, width, height }), [x, y, width, height]);
}
