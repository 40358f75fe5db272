import { placeBuses, type PictureBus, type Passing } from './buses.ts';
import { groupedBy, type LinkGroup } from './link-groups.ts';
import type { LinkLines } from './link-lines.ts';
import { left } from './place-columns.ts';
import { bottomOf, middleOf, type Bar, type Card, type Boxed } from './table.ts';

/** The surroundings of the links between two rows. */
export interface LinkSpace {
  /** Below the upper row. */
  readonly top: number;
  /** Groups of links that end in the lower row. */
  readonly groups: readonly LinkGroup[];
  /** Groups that end further down. */
  readonly later: readonly LinkGroup[];
  readonly isAbove: (spot: Bar | Card) => boolean;
  /** Whether each group falls straight down, because an endpoint covers its targets. */
  readonly straight: boolean;
  /** Room above and below the buses. */
  readonly above: number;
  readonly below: number;
  /** Room without any bus. */
  readonly empty: number;
}

/** A line, or bus, that ends in the lower row. */
interface Entry {
  readonly group: LinkGroup;
  readonly offset: number;
  readonly top: number;
  readonly bus?: PictureBus;
}

/** Lines of one entry into one place, or to one card. */
interface Cell {
  readonly targets: readonly Card[];
  readonly x: number;
  /** Whether the line parts to its cards. */
  readonly parts: boolean;
}

/** Routes all links of a picture, from one row to the next. */
export class LinkRouter {
  readonly #lines: LinkLines;
  readonly #passing: Passing[] = [];
  #buses: readonly PictureBus[] = [];
  #entries: readonly Entry[] = [];

  constructor(lines: LinkLines) {
    this.#lines = lines;
  }

  /** Stacks the buses below a row. Returns the top of the next row or its places. */
  begin({ top, groups, later, isAbove, straight, above, below, empty }: LinkSpace): number {
    // A line that skips the row needs its own lane, and so do its neighbours.
    const skips = later.some(({ sources }) => sources.some(isAbove));
    const falls = straight || groups.every((group) => isPair(group, isAbove));
    const direct = falls && !skips ? groups : [];
    const buses = groups
      .filter((group) => !direct.includes(group))
      .map((group) =>
        busOf(group, group.sources.filter(isAbove), group.targets, this.#cameFor(group)),
      );
    this.#skip(buses, later, isAbove);
    const last = placeBuses(buses, top + above);
    this.#buses = buses;
    this.#entries = [
      ...direct.flatMap((group) =>
        group.sources.map((source) => ({ group, offset: 0, top: bottomOf(source) })),
      ),
      ...buses
        .filter(({ targets }) => targets.length > 0)
        .map((bus) => ({ group: bus.group, offset: bus.offset, top: bus.y, bus })),
    ];
    return buses.length > 0 ? last + below : top + empty;
  }

  /** Where the lines to the lower row enter the places. */
  get lineEntries(): readonly number[] {
    return this.#entries.flatMap((entry) => cellsOf(entry, true).map(({ x }) => x));
  }

  /**
   * Draws the lines to the cards of the lower row. Returns the top of the cards.
   * @param enters whether the lines enter the places in this row
   */
  end(top: number, enters: boolean): number {
    const entries = this.#entries.map((entry) => ({ entry, cells: cellsOf(entry, enters) }));
    const parting = entries.filter(({ cells }) => cells.some(({ parts }) => parts));
    const y = top + 10 * parting.length;
    for (const each of entries) {
      const turn = y - 4 - 10 * (parting.length - parting.indexOf(each));
      this.#enter(each.entry, each.cells, turn, y);
    }
    for (const bus of this.#buses) {
      const own = entries.find(({ entry }) => entry.bus === bus);
      this.#drawBus(bus, own?.cells ?? []);
    }
    return y;
  }

  #cameFor(group: LinkGroup): Passing[] {
    return this.#passing.filter((passing) => passing.group === group);
  }

  /**
   * What skips the next row runs down left of the columns. It leaves the bus of the same sources
   * if there is one.
   */
  #skip(buses: PictureBus[], later: readonly LinkGroup[], isAbove: LinkSpace['isAbove']): void {
    for (const group of later) {
      const sources = group.sources.filter(isAbove);
      if (sources.length === 0) continue;
      const x = left - 6 - 5 * this.#passing.length;
      let bus = buses.find(
        (each) =>
          each.came.length === 0 &&
          each.group.colour === group.colour &&
          isStandby(each.group) === isStandby(group) &&
          each.sources.length === sources.length &&
          sources.every((source) => each.sources.includes(source)),
      );
      if (bus === undefined) {
        bus = busOf(group, sources, [], []);
        buses.push(bus);
      }
      bus.leaves.push(x);
      this.#passing.push({ group, x, from: bus });
    }
  }

  #enter({ group, offset, top }: Entry, cells: readonly Cell[], turn: number, end: number): void {
    for (const { targets, x, parts } of cells) {
      const dashed = isIdle(group) || targets.every((card) => group.standby.has(card));
      const card = parts ? undefined : targets[0];
      this.#lines.upright({ group, x, top, bottom: parts ? turn : end, ends: card, dashed });
      if (!parts) continue;
      const ends = targets.map((target) => ({
        target,
        at: middleOf(target) + offset,
        dashed: isIdle(group) || group.standby.has(target),
      }));
      this.#branch(
        group,
        x,
        turn,
        ends.filter(({ at }) => at < x).toSorted((a, b) => b.at - a.at),
      );
      this.#branch(
        group,
        x,
        turn,
        ends.filter(({ at }) => at >= x).toSorted((a, b) => a.at - b.at),
      );
      for (const each of ends) {
        this.#lines.upright({
          group,
          x: each.at,
          top: turn,
          bottom: end,
          ends: each.target,
          dashed: each.dashed,
        });
      }
    }
  }

  /** Orders the points of a horizontal line, so that it never overlaps itself. */
  #branch(
    group: LinkGroup,
    start: number,
    y: number,
    ends: readonly { readonly at: number; readonly dashed: boolean }[],
  ): void {
    ends.forEach(({ at }, index) => {
      const dashed = ends.slice(index).every((each) => each.dashed);
      this.#lines.level({
        group,
        y,
        from: ends[index - 1]?.at ?? start,
        to: at,
        bus: false,
        dashed,
      });
    });
  }

  #drawBus({ group, sources, came, leaves, offset, y }: PictureBus, cells: readonly Cell[]): void {
    const dashed = isStandby(group);
    const starts = sources.map((source) => middleOf(source) + offset);
    const ends = [...starts, ...cells.map(({ x }) => x), ...leaves, ...came.map(({ x }) => x)];
    const [from, to] = [Math.min(...ends), Math.max(...ends)];
    this.#lines.level({ group, y, from, to, bus: ends.length > 2, dashed });
    sources.forEach((source, at) => {
      const x = starts[at] ?? 0;
      const waits = dashed || group.idle.has(source);
      this.#lines.upright({ group, x, top: bottomOf(source), bottom: y, dashed: waits });
    });
    for (const { x, from: bus } of came) {
      this.#lines.upright({ group, x, top: bus.y, bottom: y, dashed });
    }
  }
}

function busOf(
  group: LinkGroup,
  sources: PictureBus['sources'],
  targets: readonly Card[],
  came: readonly Passing[],
): PictureBus {
  return { group, sources, targets, came, leaves: [], offset: 0, y: 0 };
}

function isStandby(group: LinkGroup): boolean {
  return group.standby.size === group.targets.length || isIdle(group);
}

function isIdle({ sources, idle }: LinkGroup): boolean {
  return sources.every((source) => idle.has(source));
}

/** Whether a card has exactly one target, directly below it. */
function isPair({ sources, targets }: LinkGroup, isAbove: LinkSpace['isAbove']): boolean {
  const [source, target] = [sources[0], targets[0]];
  return (
    source !== undefined &&
    target !== undefined &&
    sources.length === 1 &&
    targets.length === 1 &&
    isAbove(source) &&
    Math.abs(middleOf(source) - middleOf(target)) < 1
  );
}

/** One line enters each place and branches inside it. A line to a single card stays straight. */
function cellsOf({ group, offset }: Entry, enters: boolean): Cell[] {
  const places = groupedBy<Card>(group.targets, (card) => (enters ? card.column : card));
  return Array.from(places.values(), (targets) => {
    const [first] = targets;
    const parts = targets.length > 1;
    const spot: Boxed | undefined = parts ? first?.column : first;
    return { targets, x: (spot === undefined ? 0 : middleOf(spot)) + offset, parts };
  });
}
