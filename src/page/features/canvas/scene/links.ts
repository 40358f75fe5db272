import type { Edge } from '@xyflow/react';
import type { Layout } from '../../../../design/layout/layout.ts';
import type {
  PlayedLink,
  PlayedScene,
} from '../../../../verdict/analysis/scenario/played-scene.ts';
import type { TopologyIndex } from '../../../../design/graph/topology-index.ts';
import type { LinkLane } from '../../../../design/layout/lanes.ts';
import type { Detour } from '../../../../design/layout/link-path.ts';
import { depthOf } from './depth-of.ts';
import { drawnLines, linkEndOf, type Line, type LinkEnd, type LinkKind } from './lines.ts';
import type { Mark } from './preview.ts';

export type LinkData = {
  kind: LinkKind;
  /** The link or membership that is selected with this line. */
  element: string;
  /** The route of the link between two rows. Undefined if the link needs its own curve. */
  lane: LinkLane | undefined;
  detour: Detour | undefined;
  standby: boolean;
  mark: Mark | undefined;
  played: PlayedLink | undefined;
  /** Whether an end is selected or highlighted, which emphasises the link. */
  active: boolean;
  /** Whether there are so many links of this kind that they would hide each other. */
  dense: boolean;
  /** Hosts that contain the ends, and whether an end is the first or last row there. */
  source: LinkEnd;
  target: LinkEnd;
};

/** The link or membership that a line on the canvas belongs to. */
export function elementOfLine(id: string): string {
  return id.split(' ', 1)[0] ?? id;
}

export type CanvasLink = Edge<LinkData, 'link'>;

/** With this many links of one kind, they are drawn faintly until an end is selected. */
const denseFrom = 13;

/**
 * Hides links from screen readers, which would read them all before the first shape. The
 * description of each shape names its links.
 */
const unread = { 'aria-hidden': true } as const;

export interface LinkInput {
  readonly index: TopologyIndex;
  readonly layout: Layout;
  readonly selection: ReadonlySet<string>;
  readonly marks: ReadonlyMap<string, Mark>;
  readonly played: PlayedScene | undefined;
  /** Returns the accessible name of a link. */
  readonly describe: (from: string, to: string) => string;
}

export function buildCanvasLinks(input: LinkInput): CanvasLink[] {
  const { lines, lanes, detours } = drawnLines(input.index, input.layout);
  const counts = new Map<LinkKind, number>();
  for (const { id, kind } of lines) {
    if (!lanes.has(id)) counts.set(kind, (counts.get(kind) ?? 0) + 1);
  }
  const isLeaderless = (id: string): boolean => input.played?.shapes.get(id)?.why === 'leader';
  const playedOf = (line: Line): PlayedLink | undefined =>
    input.played?.link({ ...line, id: line.element, process: vipProcessOf(line.kind) }) ??
    (line.kind === 'member' && [line.from, line.to].some(isLeaderless) ? 'dead' : undefined);
  return lines.flatMap((line): CanvasLink[] => {
    const { element } = line;
    const selected = input.selection.has(element);
    const active =
      selected ||
      [line.from, line.to].some(
        (end) =>
          input.selection.has(end) ||
          input.selection.has(input.layout.shapes.get(end)?.parent ?? ''),
      );
    const played = playedOf(line);
    const mark = input.marks.get(line.id) ?? input.marks.get(element);
    // A hidden link that is cut would run behind the cards, and look like a cut between two of them.
    const isAffected = played !== undefined && played !== 'cut';
    if (line.quiet === true && !active && mark === undefined && !isAffected) return [];
    return [
      {
        id: line.id,
        type: 'link',
        source: line.from,
        target: line.to,
        selected,
        selectable: !line.derived,
        focusable: false,
        ariaLabel: input.describe(line.from, line.to),
        domAttributes: unread,
        zIndex:
          depthOf[
            played === 'dead' || played === 'cut'
              ? 'deadLink'
              : active || played === 'loses'
                ? 'activeLink'
                : 'link'
          ],
        data: {
          kind: line.kind,
          element,
          lane: lanes.get(line.id),
          detour: detours.get(line.id),
          standby: line.standby,
          mark,
          played,
          active,
          dense: !lanes.has(line.id) && (counts.get(line.kind) ?? 0) >= denseFrom,
          source: linkEndOf(input.index, input.layout, line.from),
          target: linkEndOf(input.index, input.layout, line.to),
        },
      },
    ];
  });
}

/** The process on the member that holds the address of an endpoint. */
function vipProcessOf(kind: LinkKind): 'keepalived' | 'kube-vip' | undefined {
  return kind === 'vrrp' ? 'keepalived' : kind === 'kube-vip' ? 'kube-vip' : undefined;
}
