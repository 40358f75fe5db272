/**
 * A design as a table with sizes: locations are columns, layers are rows, hosts are cards, and
 * endpoints are bars above them. The canvas and the picture differ only in what they put in here.
 */
export interface SizedTable {
  /** Parents first, and neighbours from the left. */
  readonly frames: readonly TableFrame[];
  /** From the top. */
  readonly rows: readonly TableRow[];
  readonly bars: readonly TableBar[];
  readonly links: readonly TableLink[];
  /** For a table without frames, whose rows may be narrower. */
  readonly leastWidth?: number;
}

export interface TableFrame {
  readonly id: string;
  /** Empty at the top. */
  readonly parent: string;
  /** Whether a bar covers the whole frame if it reaches a card in it. */
  readonly isColumn: boolean;
  /** Enough for its name. */
  readonly leastWidth: number;
  /** Between its border and its contents: at the sides, above and below. */
  readonly padding: number;
  readonly head: number;
  readonly foot: number;
}

export interface TableRow {
  /** Whether the row is above the frames, across their whole width. */
  readonly isAbove: boolean;
  readonly cards: readonly TableCard[];
  /** Between its cards. */
  readonly cardGap: number;
  /** Above the row, unless its lines need more room. */
  readonly leastGap: number;
  /** If something beside the row is higher than its cards. */
  readonly leastHeight?: number;
}

export interface TableCard {
  readonly id: string;
  /** The innermost frame around it. Empty outside all frames. */
  readonly frame: string;
  readonly width: number;
  readonly height: number;
  /** How far below the top of its row it begins. */
  readonly drop?: number;
  /** Whether it is as wide as its column if it is alone there. */
  readonly grows?: boolean;
}

export interface TableBar {
  readonly id: string;
  /** Ids of cards. The bar is as wide as their columns, so that its lines fall straight down. */
  readonly reaches: readonly string[];
  readonly leastWidth: number;
  readonly height: number;
}

export interface TableLink {
  /** Ids of a bar or card, and of a card. */
  readonly from: string;
  readonly to: string;
  /** Links of different kinds never share a line. */
  readonly kind: string;
  readonly standby: boolean;
}

/** Distances that are the same all over a table. */
export interface TableSizes {
  /** Between frames, and between bars. */
  readonly gap: number;
  /** Above the frames, unless the lines there need more room. */
  readonly aboveFrames: number;
  /** The height inside frames without cards. */
  readonly emptyFrame: number;
  /** Of bars that share the width of the table. */
  readonly narrowestBar: number;
  /** From a row to the first bus below it. */
  readonly aboveBus: number;
  /** From the last bus to the next cards or frames. */
  readonly belowBus: { readonly cards: number; readonly frames: number };
}
