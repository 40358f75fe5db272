import { stackBuses } from '../../design/layout/buses.ts';
import type { LinkGroup } from './link-groups.ts';
import { middleOf, type Bar, type Card } from './table.ts';

/** A line that skips a row, on its way down between margin and columns. */
export interface Passing {
  readonly group: LinkGroup;
  readonly x: number;
  /** Where it begins. */
  readonly from: PictureBus;
}

/** The horizontal line of a group of links, in the gap between two rows. */
export interface PictureBus {
  readonly group: LinkGroup;
  readonly sources: readonly (Bar | Card)[];
  readonly targets: readonly Card[];
  /** Where lines join it that skipped the row above. */
  readonly came: readonly Passing[];
  /** Where lines leave it that skip the next row. */
  readonly leaves: number[];
  /** Distance of its lines from the centre of the cards at both ends. */
  offset: number;
  y: number;
}

/** Places the buses of one gap from `top` down. Returns the height of the last one. */
export function placeBuses(buses: readonly PictureBus[], top: number): number {
  const places = stackBuses(
    buses.map((bus) => ({
      bus,
      ups: [...bus.sources.map(middleOf), ...bus.came.map(({ x }) => x)],
      downs: [...bus.targets.map(middleOf), ...bus.leaves],
    })),
  );
  for (const [{ bus }, { level, offset }] of places) {
    bus.offset = offset;
    bus.y = top + 10 * level;
  }
  return Math.max(top, ...buses.map(({ y }) => y));
}
