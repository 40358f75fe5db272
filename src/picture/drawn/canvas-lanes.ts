import type { LinkLane } from '../../design/layout/link-path.ts';
import { stackBuses, type Lane } from './buses.ts';
import { groupedBy } from './link-groups.ts';
import { bottomOf, middleOf, type Boxed } from './table.ts';

/** A link between two cards on the canvas. */
export interface CanvasLine {
  readonly id: string;
  readonly source: Boxed;
  readonly target: Boxed;
  /** Links of different kinds never share a line. */
  readonly kind: string;
  readonly standby: boolean;
}

/** Links need this space between two cards. */
const leastSpace = 24;
/** From the upper row to the first bus, and between buses. */
const firstBus = 18;
const nextBus = 10;
/** From the last bus to the arrow heads. */
const belowBus = 12;
/** More buses between two rows could not be told apart. */
const mostBuses = 12;

/** All sources that reach the same cards in the same way. */
interface Group extends Lane {
  readonly lines: readonly CanvasLine[];
  readonly top: number;
  readonly bottom: number;
}

/**
 * Returns the lanes of all links that run down from one row of cards to the next. The others,
 * between cards side by side or in crowded places, need their own curves.
 */
export function canvasLanes(lines: readonly CanvasLine[]): ReadonlyMap<string, LinkLane> {
  const lanes = new Map<string, LinkLane>();
  const groups: Group[] = [];
  for (const group of groupsOf(lines)) {
    if (!fallStraight(group)) groups.push(group);
    else for (const { id } of group.lines) lanes.set(id, { y: group.top, offset: 0, falls: true });
  }
  for (const between of gapsOf(groups)) {
    const top = Math.max(...between.map((group) => group.top));
    const room = Math.min(...between.map((group) => group.bottom)) - belowBus - top - firstBus;
    if (between.length > mostBuses) continue;
    const count = stackBuses(between);
    const step = count < 2 ? 0 : Math.min(nextBus, Math.max(0, room) / (count - 1));
    for (const { lines: own, slot, offset } of between) {
      const y = top + Math.min(firstBus, firstBus + room) + slot * step;
      for (const { id } of own) lanes.set(id, { y, offset, falls: false });
    }
  }
  return lanes;
}

function groupsOf(lines: readonly CanvasLine[]): Group[] {
  const down = lines.filter(({ source, target }) => target.box.y - bottomOf(source) >= leastSpace);
  const bySource = groupedBy(down, ({ source, kind }) => `${source.id} ${kind}`);
  const alike = groupedBy([...bySource.values()], (own) =>
    [own[0]?.kind, ...own.map(({ target, standby }) => `${target.id} ${standby}`).toSorted()].join(
      '|',
    ),
  );
  return Array.from(alike.values(), (lists): Group => {
    const all = lists.flat();
    const sources = lists.flatMap(([line]) => (line === undefined ? [] : [line.source]));
    const targets = (lists[0] ?? []).map(({ target }) => target);
    return {
      lines: all,
      sources,
      targets,
      came: [],
      leaves: [],
      slot: 0,
      offset: 0,
      top: Math.max(...sources.map(bottomOf)),
      bottom: Math.min(...targets.map(({ box }) => box.y)),
    };
  }).filter(({ top, bottom }) => bottom - top >= leastSpace);
}

/** Whether a single source is above all its targets. */
function fallStraight({ sources, targets }: Group): boolean {
  const [source, ...others] = sources;
  if (source === undefined || others.length > 0) return false;
  const { x, width } = source.box;
  if (targets.length === 1) return targets.every((target) => middleOf(target) === middleOf(source));
  return targets.every((target) => middleOf(target) > x && middleOf(target) < x + width);
}

/** Groups whose links run in the same space between two rows. */
function gapsOf(groups: readonly Group[]): readonly (readonly Group[])[] {
  const gaps: { readonly groups: Group[]; top: number; bottom: number }[] = [];
  for (const group of groups.toSorted((a, b) => a.top - b.top)) {
    const gap = gaps.find(({ top, bottom }) => {
      const [from, to] = [Math.max(top, group.top), Math.min(bottom, group.bottom)];
      return to - from >= leastSpace;
    });
    if (gap === undefined) {
      gaps.push({ groups: [group], top: group.top, bottom: group.bottom });
      continue;
    }
    gap.groups.push(group);
    gap.top = Math.max(gap.top, group.top);
    gap.bottom = Math.min(gap.bottom, group.bottom);
  }
  return gaps.map((gap) => gap.groups);
}
