import type { LinkGroup } from './link-groups.ts';
import { middleOf, type Bar, type Card, type Boxed } from './table.ts';

/** A line that skips a row, on its way down between margin and columns. */
export interface Passing {
  readonly group: LinkGroup;
  readonly x: number;
  /** Where it begins. */
  readonly from: Bus;
}

/** A horizontal line in the space between two rows, where several links meet. */
export interface Lane {
  readonly sources: readonly Boxed[];
  readonly targets: readonly Boxed[];
  /** Where lines join it that skipped the row above. */
  readonly came: readonly { readonly x: number }[];
  /** Where lines leave it that skip the next row. */
  readonly leaves: readonly number[];
  /** Its height, counted from the top. */
  slot: number;
  /** Distance of its lines from the centre of the cards at both ends. */
  offset: number;
}

/** The lane of a group of links in a picture. */
export interface Bus extends Lane {
  readonly group: LinkGroup;
  readonly sources: readonly (Bar | Card)[];
  readonly targets: readonly Card[];
  readonly came: readonly Passing[];
  readonly leaves: number[];
  y: number;
}

/** The extent of a bus, and the points where lines join it from above and below. */
interface Span {
  readonly bus: Lane;
  readonly ups: readonly number[];
  readonly downs: readonly number[];
  readonly from: number;
  readonly to: number;
}

/** Buses nearer than this do not share a height. */
const apart = 14;
const lane = 12;
/** All orders of more buses take too long. */
const mostTried = 5;

/**
 * Gives each bus a height and a lane, in the order with the fewest crossings. Buses that do not
 * overlap share both. Returns the number of heights.
 */
export function stackBuses(buses: readonly Lane[]): number {
  const spans = buses.map(spanOf);
  let best: { order: readonly Span[]; side: 1 | -1; cost: number } | undefined;
  for (const order of spans.length > mostTried ? [spans] : ordersOf(spans)) {
    for (const side of [1, -1] as const) {
      arrange(order, side);
      const cost = crossings(order);
      if (best === undefined || cost < best.cost) best = { order, side, cost };
    }
  }
  return best === undefined ? 0 : arrange(best.order, best.side);
}

function spanOf(bus: Lane): Span {
  const ups = [...bus.sources.map(middleOf), ...bus.came.map(({ x }) => x)];
  const downs = [...bus.targets.map(middleOf), ...bus.leaves];
  const ends = [...ups, ...downs];
  return { bus, ups, downs, from: Math.min(...ends), to: Math.max(...ends) };
}

function arrange(order: readonly Span[], side: 1 | -1): number {
  const placed: Span[] = [];
  for (const span of order) {
    const before = placed.filter(
      (other) => other.from < span.to + apart && span.from < other.to + apart,
    );
    span.bus.slot = 1 + Math.max(-1, ...before.map(({ bus }) => bus.slot));
    placed.push(span);
  }
  const count = Math.max(0, ...order.map(({ bus }) => bus.slot + 1));
  const step = Math.min(lane, 40 / count);
  for (const { bus } of order) bus.offset = (bus.slot - (count - 1) / 2) * step * side;
  return count;
}

function crossings(order: readonly Span[]): number {
  let sum = 0;
  order.forEach((upper, at) => {
    for (const lower of order.slice(at + 1)) {
      sum += crossed(lower.ups, lower, upper) + crossed(upper.downs, upper, lower);
    }
  });
  return sum;
}

/** How many lines of a bus cross another one. */
function crossed(lines: readonly number[], own: Span, { bus, from, to }: Span): number {
  return lines.filter((line) => {
    const x = line + own.bus.offset;
    return x > from + bus.offset && x < to + bus.offset;
  }).length;
}

function ordersOf<T>(list: readonly T[]): readonly (readonly T[])[] {
  if (list.length < 2) return [list];
  return list.flatMap((first, at) =>
    ordersOf(list.toSpliced(at, 1)).map((rest) => [first, ...rest]),
  );
}
