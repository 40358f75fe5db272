/** Everything needed to paint at one zoom level. */
export interface Brush {
  readonly context: CanvasRenderingContext2D;
  readonly zoom: number;
  /** The colour of lines, text and symbols, by its token in the theme. */
  readonly colour: (token: string) => string;
  /** Background colour, by theme token. */
  readonly ground: (token: string) => string;
  readonly fonts: string;
  /** Chooses the text in the page's language. */
}
