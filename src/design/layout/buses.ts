/** A horizontal line in the gap between two rows, where several links meet. */
export interface Bus {
  /** The x positions of the vertical lines to the cards above (`ups`) and below (`downs`). */
  readonly ups: readonly number[];
  readonly downs: readonly number[];
}

export interface BusPlace {
  /**
   * The position of this horizontal line among those stacked between two rows of cards. 0 is the
   * top.
   */
  readonly level: number;
  /** Horizontal shift of the links' vertical segments from the centres of the cards, in pixels. */
  readonly offset: number;
}

/**
 * Minimum gap in pixels between two horizontal link lines (buses) at the same height. Closer ones
 * are drawn at different heights.
 */
const apart = 14;
const widestStep = 12;
/**
 * Maximum number of horizontal link lines (buses) for which every stacking order is tried. More
 * would take too long.
 */
const mostTried = 5;

/**
 * Gives each bus (a horizontal line shared by links) a level and an offset, with as few crossings
 * as possible. Buses that do not overlap can share both.
 */
export function stackHorizontalLines<T extends Bus>(buses: readonly T[]): ReadonlyMap<T, BusPlace> {
  const orders = buses.length > mostTried ? [buses] : permutationsOf(buses);
  const tries = orders.flatMap((order) => [
    assignLineLevels(order, 1),
    assignLineLevels(order, -1),
  ]);
  const costs = tries.map((places) => countCrossings(places));
  return tries[costs.indexOf(Math.min(...costs))] ?? new Map();
}

const leftEndOf = ({ ups, downs }: Bus): number => Math.min(...ups, ...downs);
const rightEndOf = ({ ups, downs }: Bus): number => Math.max(...ups, ...downs);

function assignLineLevels<T extends Bus>(order: readonly T[], side: 1 | -1): Map<T, BusPlace> {
  const levels = new Map<T, number>();
  for (const bus of order) {
    const above = [...levels].flatMap(([other, level]) =>
      leftEndOf(other) < rightEndOf(bus) + apart && leftEndOf(bus) < rightEndOf(other) + apart
        ? [level]
        : [],
    );
    levels.set(bus, 1 + Math.max(-1, ...above));
  }
  const count = 1 + Math.max(-1, ...levels.values());
  const step = Math.min(widestStep, 40 / count) * side;
  return new Map(
    Array.from(levels, ([bus, level]) => [
      bus,
      { level, offset: (level - (count - 1) / 2) * step },
    ]),
  );
}

type Placed = readonly [Bus, BusPlace];

function countCrossings(places: ReadonlyMap<Bus, BusPlace>): number {
  const order = [...places];
  let sum = 0;
  order.forEach((upper, at) => {
    for (const lower of order.slice(at + 1)) {
      sum +=
        countLinesCrossing(lower[0].ups, lower, upper) +
        countLinesCrossing(upper[0].downs, upper, lower);
    }
  });
  return sum;
}

/** Counts the vertical `lines` of one bus that cross the horizontal line of `other`. */
function countLinesCrossing(
  lines: readonly number[],
  [, own]: Placed,
  [other, { offset }]: Placed,
): number {
  const [left, right] = [leftEndOf(other) + offset, rightEndOf(other) + offset];
  return lines.filter((x) => x + own.offset > left && x + own.offset < right).length;
}

function permutationsOf<T>(list: readonly T[]): readonly (readonly T[])[] {
  if (list.length < 2) return [list];
  return list.flatMap((first, at) =>
    permutationsOf(list.toSpliced(at, 1)).map((rest) => [first, ...rest]),
  );
}
