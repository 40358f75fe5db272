/**
 * The input of `layoutTable`: locations are columns, layers are rows, hosts are cards, and
 * endpoints are bars above them. The layouts of the canvas and of pictures differ only in this
 * input.
 */
export interface SizedTable {
  /**
   * The frames of the locations: parents before their children, and siblings from left to right.
   */
  readonly frames: readonly TableFrame[];
  /** Ordered from top to bottom. */
  readonly rows: readonly TableRow[];
  readonly bars: readonly TableBar[];
  readonly links: readonly TableLink[];
  /** Minimum width of a table without frames. */
  readonly leastWidth?: number;
}

export interface TableFrame {
  readonly id: string;
  /** Id of the enclosing frame. Empty for a top-level frame. */
  readonly parent: string;
  /** Whether an endpoint bar that links to a card in this frame stretches over the whole frame. */
  readonly isColumn: boolean;
  /** Minimum width, so that the frame's name fits. */
  readonly leastWidth: number;
  /**
   * Space between border and contents at the sides. `head` is that above, and `foot` that below.
   */
  readonly padding: number;
  readonly head: number;
  readonly foot: number;
}

export interface TableRow {
  /** Whether the row is above the frames, across their whole width. */
  readonly isAbove: boolean;
  readonly cards: readonly TableCard[];
  /** Horizontal gap between the cards. */
  readonly cardGap: number;
  /** Minimum gap above the row. It grows if the links need more room. */
  readonly leastGap: number;
  /** Minimum height, for when something next to the row is taller than its cards. */
  readonly leastHeight?: number;
}

export interface TableCard {
  readonly id: string;
  /** The innermost frame around it. Empty outside all frames. */
  readonly frame: string;
  readonly width: number;
  readonly height: number;
  /** Vertical offset of the card from the top of its row. */
  readonly drop?: number;
  /** Whether the card stretches to the column's width if it is alone in its cell. */
  readonly grows?: boolean;
}

export interface TableBar {
  readonly id: string;
  /**
   * Ids of the cards that the bar links to. It stretches over their columns, so that its links run
   * straight down.
   */
  readonly reaches: readonly string[];
  readonly leastWidth: number;
  readonly height: number;
}

export interface TableLink {
  /** `from` is the id of a bar or card, `to` that of a card. */
  readonly from: string;
  readonly to: string;
  /** The kind of link. Different kinds never share a line. */
  readonly kind: string;
  readonly standby: boolean;
}

/** Distances that are the same all over a table. */
export interface TableSizes {
  /** Horizontal gap between frames, and between bars. */
  readonly gap: number;
  /** Minimum gap above the frames. It grows if the links need more room. */
  readonly aboveFrames: number;
  /** The height inside frames without cards. */
  readonly emptyFrame: number;
  /** Minimum width of endpoint bars that share the width of the table. */
  readonly narrowestBar: number;
  /** Gap between a row and the first horizontal link line below it. */
  readonly aboveBus: number;
  /** Gap between the last horizontal link line and the cards or frames below it. */
  readonly belowBus: { readonly cards: number; readonly frames: number };
}
