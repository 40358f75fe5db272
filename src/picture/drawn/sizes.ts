import type { TableSizes } from '../../design/layout/table.ts';

/** Around the whole picture, and left of the table for the names of its rows. */
export const edge = 16;
export const margin = 104;
export const left = edge + margin;

/** Narrower cards have less room before their text. */
export const leastWideCard = 130;
/** A longer name breaks, because it would make every card too wide. */
export const widestName = 240;
/** Around the places inside the frame of a region. */
export const regionPadding = 6;
/** Between a hypervisor or rack and its cards. */
export const innerPadding = 6;

/** Sizes in pixels that differ between a picture with text and a small one without. */
export interface PictureSizes {
  readonly widestCard: number;
  readonly narrowestCard: number;
  /** Height of an endpoint on one line. */
  readonly endpoint: number;
  /** Height of a card before its lines of text, without and with components inside. */
  readonly card: number;
  readonly cardWithParts: number;
  /** Height of a component inside a card, if its text has one line. */
  readonly part: number;
  /** From the top of a place to its first cards, if the names have one line. */
  readonly placeHead: number;
  /** Below the last cards of a place. */
  readonly placeFoot: number;
  /** Between rows without a bus. */
  readonly rowGap: number;
  readonly table: Omit<TableSizes, 'gap'>;
}

export const usualSizes: PictureSizes = {
  widestCard: 200,
  narrowestCard: 64,
  endpoint: 36,
  card: 13,
  cardWithParts: 13,
  part: 26,
  placeHead: 28,
  placeFoot: 12,
  rowGap: 24,
  table: {
    aboveFrames: 16,
    emptyFrame: 0,
    narrowestBar: 0,
    aboveBus: 18,
    belowBus: { cards: 22, frames: 12 },
  },
};

export const smallSizes: PictureSizes = {
  widestCard: 84,
  narrowestCard: 26,
  endpoint: 22,
  card: 22,
  cardWithParts: 9,
  part: 15,
  placeHead: 10,
  placeFoot: 10,
  rowGap: 14,
  table: {
    aboveFrames: 12,
    emptyFrame: 0,
    narrowestBar: 0,
    aboveBus: 11,
    belowBus: { cards: 15, frames: 6 },
  },
};
