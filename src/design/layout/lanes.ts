import { groupBy } from '../model/group-by.ts';
import { stackBuses, type Bus } from './buses.ts';
import type { Layout, Shape } from './layout.ts';
import type { LinkLane } from './link-path.ts';

/** A link between two cards. */
export interface CardLine {
  readonly id: string;
  readonly source: Shape;
  readonly target: Shape;
  /** Links of different kinds never share a line. */
  readonly kind: string;
  readonly standby: boolean;
}

/** Links need this space between two cards. */
const leastSpace = 24;
/** From the upper row to the first bus, between buses, and from the last bus to the arrow heads. */
const firstBus = 18;
const nextBus = 10;
const belowBus = 12;
/** Between the lines that pass a row, left of the table. */
const corridorStep = 5;

/** Sources in one row that reach the same cards of a lower row in the same way. */
interface Group {
  readonly lines: readonly CardLine[];
  readonly from: number;
  readonly to: number;
  readonly sources: readonly number[];
  readonly targets: readonly number[];
}

interface GroupBus extends Bus {
  readonly group: Group;
  /** The band above its gap. */
  readonly gap: number;
}

const middleOf = ({ rect }: Shape): number => rect.x + rect.width / 2;
const bottomOf = ({ rect }: Shape): number => rect.y + rect.height;

/**
 * Returns the lanes of all links that run downwards. They cross the table only in the gaps between its
 * rows, and pass a row left of it.
 */
export function lanesOf(layout: Layout, lines: readonly CardLine[]): ReadonlyMap<string, LinkLane> {
  const { bands, bounds } = layout;
  const bandOf = ({ rect }: Shape): number => bands.findIndex(({ top }) => top === rect.y);
  const lanes = new Map<string, LinkLane>();
  const inTable: CardLine[] = [];
  for (const line of lines) {
    const { id, source, target } = line;
    if (target.rect.y - bottomOf(source) < leastSpace) continue;
    if (bandOf(source) >= 0 && bandOf(target) >= 0) inTable.push(line);
    else lanes.set(id, { y: bottomOf(source) + leastSpace / 2, offset: 0, falls: false });
  }
  const buses: GroupBus[] = [];
  const corridors = new Map<Group, number>();
  for (const group of groupsOf(inTable, bandOf)) {
    const { from, to, sources, targets } = group;
    if (to > from + 1) {
      const x = bounds.x - corridorStep * (1 + (corridors.size % 2));
      corridors.set(group, x);
      buses.push({ group, gap: from, ups: sources, downs: [x] });
      buses.push({ group, gap: to - 1, ups: [x], downs: targets });
    } else if (fallsStraight(group)) {
      const y = bands[from]?.bottom ?? 0;
      for (const { id } of group.lines) lanes.set(id, { y, offset: 0, falls: true });
    } else buses.push({ group, gap: from, ups: sources, downs: targets });
  }
  // From the top, so that a link that passes a row has its upper part first.
  for (const [gap, own] of groupBy(
    buses.toSorted((a, b) => a.gap - b.gap),
    (bus) => bus.gap,
  )) {
    const places = stackBuses(own);
    const top = (bands[gap]?.bottom ?? 0) + firstBus;
    const room = (bands[gap + 1]?.top ?? top) - belowBus - top;
    const step = Math.min(
      nextBus,
      room / Math.max(1, ...[...places.values()].map(({ level }) => level)),
    );
    for (const [{ group }, { level, offset }] of places) {
      const lane = { y: top + level * step, offset, falls: false };
      const x = corridors.get(group);
      for (const { id } of group.lines) {
        const upper = lanes.get(id);
        lanes.set(id, upper && x !== undefined ? { ...upper, passes: { ...lane, x } } : lane);
      }
    }
  }
  return lanes;
}

function groupsOf(lines: readonly CardLine[], bandOf: (card: Shape) => number): Group[] {
  const bySource = groupBy(
    lines,
    ({ source, kind, target }) => `${source.id} ${kind} ${bandOf(target)}`,
  );
  const alike = groupBy([...bySource.values()], (own) =>
    own
      .map(({ source, kind, target, standby }) => [bandOf(source), kind, target.id, standby].join())
      .toSorted()
      .join('|'),
  );
  return [...alike.values()].flatMap((lists): Group[] => {
    const all = lists.flat();
    const [first] = all;
    if (first === undefined) return [];
    const sources = [...new Set(all.map(({ source }) => middleOf(source)))];
    const targets = [...new Set(all.map(({ target }) => middleOf(target)))];
    return [{ lines: all, from: bandOf(first.source), to: bandOf(first.target), sources, targets }];
  });
}

/** Whether a single source is above all its targets. */
function fallsStraight({ lines, sources, targets }: Group): boolean {
  const { x = 0, width = 0 } = lines[0]?.source.rect ?? {};
  return sources.length === 1 && targets.every((middle) => middle > x && middle < x + width);
}
