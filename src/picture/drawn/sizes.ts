/** Sizes in pixels that differ between a picture with text and a small one without. */
export interface PictureSizes {
  readonly widestCard: number;
  readonly narrowestCard: number;
  /** Workers become one card before theirs are narrower. */
  readonly narrowestWorker: number;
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
  /** Between cards and the first bus below them. */
  readonly aboveBus: number;
  /** Between the last bus and the next cards or places. */
  readonly belowBus: { readonly cards: number; readonly places: number };
  /** Between rows without a bus. */
  readonly rowGap: { readonly cards: number; readonly places: number };
}

export const usualSizes: PictureSizes = {
  widestCard: 200,
  narrowestCard: 64,
  narrowestWorker: 84,
  endpoint: 36,
  card: 13,
  cardWithParts: 13,
  part: 26,
  placeHead: 28,
  placeFoot: 12,
  aboveBus: 18,
  belowBus: { cards: 22, places: 12 },
  rowGap: { cards: 24, places: 16 },
};

export const smallSizes: PictureSizes = {
  widestCard: 84,
  narrowestCard: 26,
  narrowestWorker: 26,
  endpoint: 22,
  card: 22,
  cardWithParts: 9,
  part: 15,
  placeHead: 10,
  placeFoot: 10,
  aboveBus: 11,
  belowBus: { cards: 15, places: 6 },
  rowGap: { cards: 14, places: 12 },
};
