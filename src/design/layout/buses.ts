/** A horizontal line in the gap between two rows, where several links meet. */
export interface Bus {
  /** Where lines join it from the cards above, and leave it to the cards below. */
  readonly ups: readonly number[];
  readonly downs: readonly number[];
}

export interface BusPlace {
  /** Its height, counted from the top. */
  readonly level: number;
  /** Distance of its lines from the centre of the cards at both ends. */
  readonly offset: number;
}

/** Buses nearer than this do not share a height. */
const apart = 14;
const widestStep = 12;
/** All orders of more buses take too long. */
const mostTried = 5;

/**
 * Gives each bus a height and an offset, in the order with the fewest crossings. Buses that do not
 * overlap share both.
 */
export function stackBuses<T extends Bus>(buses: readonly T[]): ReadonlyMap<T, BusPlace> {
  const orders = buses.length > mostTried ? [buses] : ordersOf(buses);
  const tries = orders.flatMap((order) => [arrange(order, 1), arrange(order, -1)]);
  const costs = tries.map((places) => crossings(places));
  return tries[costs.indexOf(Math.min(...costs))] ?? new Map();
}

const leftOf = ({ ups, downs }: Bus): number => Math.min(...ups, ...downs);
const rightOf = ({ ups, downs }: Bus): number => Math.max(...ups, ...downs);

function arrange<T extends Bus>(order: readonly T[], side: 1 | -1): Map<T, BusPlace> {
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

function crossings(places: ReadonlyMap<Bus, BusPlace>): number {
  const order = [...places];
  let sum = 0;
  order.forEach((upper, at) => {
    for (const lower of order.slice(at + 1)) {
      sum += crossed(lower[0].ups, lower, upper) + crossed(upper[0].downs, upper, lower);
    }
  });
  return sum;
}

/** How many lines of a bus cross another one. */
function crossed(lines: readonly number[], [, own]: Placed, [other, { offset }]: Placed): number {
  const [left, right] = [leftOf(other) + offset, rightOf(other) + offset];
  return lines.filter((x) => x + own.offset > left && x + own.offset < right).length;
}

function ordersOf<T>(list: readonly T[]): readonly (readonly T[])[] {
  if (list.length < 2) return [list];
  return list.flatMap((first, at) =>
    ordersOf(list.toSpliced(at, 1)).map((rest) => [first, ...rest]),
  );
}
