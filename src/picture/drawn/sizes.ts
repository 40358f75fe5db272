import type { TableSizes } from '../../design/layout/table.ts';

/**
 * `edge` is the padding around the picture. `margin` is the width of the row labels left of the
 * table.
 */
export const edge = 16;
export const margin = 104;
export const left = edge + margin;

/** From this width on, a card counts as wide and indents its text more. */
export const leastWideCard = 130;
/** A name wider than this wraps, because it would make every card too wide. */
export const widestName = 240;
/** The padding between a region's frame and its columns. */
export const regionPadding = 6;
/** The padding between the frame of a hypervisor or rack and its cards. */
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
  /** The top padding of a column's frame, with room for a one-line name. */
  readonly placeHead: number;
  /** The bottom padding of a column's frame. */
  readonly placeFoot: number;
  /** The gap between two rows if no horizontal link line (bus) runs between them. */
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
