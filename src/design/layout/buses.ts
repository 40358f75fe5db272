/** A horizontal line in the gap between two rows, where several links meet. */
export interface Bus {
  /** The x positions of the vertical lines to the cards above (`ups`) and below (`downs`). */
  readonly ups: readonly number[];
  readonly downs: readonly number[];
}

export interface BusPlace {
  /** The vertical level of the bus in its gap. 0 is the top. */
  readonly level: number;
  /** Horizontal shift of the bus's vertical lines from the centres of the cards. */
  readonly offset: number;
}

/** Buses that are horizontally closer than this many pixels get different levels. */
const apart = 14;
const widestStep = 12;
/** All permutations are tried only up to this many buses, because more would take too long. */
const mostTried = 5;

/**
 * Gives each bus (a horizontal line shared by links) a level and an offset, with as few crossings
 * as possible. Buses that do not overlap can share both.
 */
export function stackBuses<T extends Bus>(buses: readonly T[]): ReadonlyMap<T, BusPlace> {
  const orders = buses.length > mostTried ? [buses] : permutationsOf(buses);
  const tries = orders.flatMap((order) => [assignLevels(order, 1), assignLevels(order, -1)]);
  const costs = tries.map((places) => countCrossings(places));
  return tries[costs.indexOf(Math.min(...costs))] ?? new Map();
}

const leftOf = ({ ups, downs }: Bus): number => Math.min(...ups, ...downs);
const rightOf = ({ ups, downs }: Bus): number => Math.max(...ups, ...downs);

function assignLevels<T extends Bus>(order: readonly T[], side: 1 | -1): Map<T, BusPlace> {
  const levels = new Map<T, number>();
  for (const bus of order) {
    const above = [...levels].flatMap(([other, level]) =>
      leftOf(other) < rightOf(bus) + apart && leftOf(bus) < rightOf(other) + apart ? [level] : [],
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
  const [left, right] = [leftOf(other) + offset, rightOf(other) + offset];
  return lines.filter((x) => x + own.offset > left && x + own.offset < right).length;
}

function permutationsOf<T>(list: readonly T[]): readonly (readonly T[])[] {
  if (list.length < 2) return [list];
  return list.flatMap((first, at) =>
    permutationsOf(list.toSpliced(at, 1)).map((rest) => [first, ...rest]),
  );
}
