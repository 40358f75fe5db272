import { useStore, ViewportPortal } from '@xyflow/react';
import { useLayoutEffect, useMemo, useRef, type ReactElement } from 'react';
import { boundsOf, rectsOverlap } from '../../../../design/layout/rect.ts';
import { useSession } from '../../../platform/react/workspace.tsx';
import { useCanvasUi } from '../canvas-ui.ts';
import type { CanvasLink } from '../scene/links.ts';
import type { CanvasNode } from '../scene/nodes.ts';
import { withDragged, type DraggedPositions } from '../scene/with-dragged.ts';
import { changedParts } from './changed-parts.ts';
import { useInk, type PaintResources } from './ink.ts';
import { paintFrame, paintScene, signRoom } from './painter.ts';
import { inflateRect, placeNodes, type Placed } from './placed.ts';
import { placeLinks } from './placed-links.ts';
import styles from './overview.module.css';
import { coveredArea, paintSheet, type PaintedSheet } from './sheet.ts';

export interface OverviewPictureProps {
  readonly placed: Placed;
  /** The same nodes in the same order. */
  readonly nodes: readonly CanvasNode[];
  readonly dragged: DraggedPositions;
  readonly links: readonly CanvasLink[];
  readonly sheet: PaintedSheet;
  /** Ids of the shapes in the current marquee. */
  readonly caught: readonly string[];
}

/**
 * Paints a large design that is zoomed out, because thousands of elements would take the browser
 * seconds. Dragged shapes are painted on a separate sheet, so that the rest need not be repainted.
 */
export function OverviewPicture({
  placed,
  nodes,
  dragged,
  links,
  sheet,
  caught,
}: OverviewPictureProps): ReactElement {
  const ink = useInk();
  const below = useRef<HTMLCanvasElement>(null);
  const above = useRef<HTMLCanvasElement>(null);
  const taken = [...dragged.keys()].join(' ');
  const carried = useMemo(() => carriedWith(nodes, taken), [nodes, taken]);
  const still = useMemo(() => {
    const gone = new Set(carried.map(({ id }) => id));
    const shapes = gone.size === 0 ? placed : new Map([...placed].filter(([id]) => !gone.has(id)));
    return { shapes, links: placeLinks(shapes, links) };
  }, [placed, links, carried]);
  const painted = useRef<
    { still: typeof still; sheet: PaintedSheet; ink: PaintResources } | undefined
  >(undefined);
  useLayoutEffect(() => {
    if (below.current === null) return;
    const last = painted.current;
    painted.current = { still, sheet, ink };
    const partly =
      last?.sheet === sheet && last.ink === ink && sameList(last.still.links, still.links);
    const room = signRoom(sheet.zoom);
    const parts = partly ? changedParts(last.still.shapes, still.shapes, room) : undefined;
    const wanted = (parts ?? [sheet.rect]).map((part) => inflateRect(part, room));
    const shapes = [...still.shapes.values()].filter(({ rect }) =>
      wanted.some((part) => rectsOverlap(rect, part)),
    );
    paintSheet(below.current, sheet, ink, (brush) => paintScene(brush, shapes, still.links), parts);
  }, [still, sheet, ink]);

  const highlighted = useSession((state) => state.highlighted);
  const target = useCanvasUi((state) => state.target);
  const refused = useCanvasUi((state) => state.refusal !== undefined);
  const drawing = useStore((state) => state.userSelectionActive);
  useLayoutEffect(() => {
    if (above.current === null) return;
    const shapes = placeNodes(withDragged(carried, dragged), placed);
    const touched = links.filter(
      ({ source, target: end }) => shapes.has(source) || shapes.has(end),
    );
    const all = touched.length === 0 ? shapes : new Map([...placed, ...shapes]);
    const frames = [
      ...(drawing ? caught : []).map((id) => ({ id, token: '--color-accent' })),
      ...Array.from(highlighted, (id) => ({ id, token: '--color-warning-solid' })),
      { id: target ?? '', token: refused ? '--color-error' : '--color-accent' },
    ].flatMap(({ id, token }) => {
      const rect = placed.get(id)?.rect;
      return rect === undefined ? [] : [{ rect, token }];
    });
    const ends = touched.flatMap(({ source, target: end }) => [all.get(source), all.get(end)]);
    const area = boundsOf([
      ...Array.from(shapes.values(), ({ rect }) => rect),
      ...ends.flatMap((end) => end?.rect ?? []),
      ...frames.map(({ rect }) => rect),
    ]);
    const part = { ...sheet, rect: coveredArea(sheet.rect, area) };
    paintSheet(above.current, part, ink, (brush) => {
      paintScene(brush, [...shapes.values()], placeLinks(all, touched));
      for (const { rect, token } of frames) paintFrame(brush, rect, token);
    });
  });

  return (
    <ViewportPortal>
      <canvas ref={below} className={styles['sheet']} aria-hidden />
      <canvas ref={above} className={styles['sheet']} aria-hidden />
    </ViewportPortal>
  );
}

function sameList<T>(a: readonly T[], b: readonly T[]): boolean {
  return a.length === b.length && a.every((each, at) => each === b[at]);
}

/** The dragged shapes, with everything inside them. `taken` is their ids, separated by spaces. */
function carriedWith(nodes: readonly CanvasNode[], taken: string): readonly CanvasNode[] {
  if (taken === '') return [];
  const carried = new Set(taken.split(' '));
  return nodes.filter(({ id, parentId = '' }) => {
    if (carried.has(parentId)) carried.add(id);
    return carried.has(id);
  });
}
