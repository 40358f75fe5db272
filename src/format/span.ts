/** A part of a line of free text that has one look. */
export interface TextSpan {
  readonly text: string;
  readonly code?: boolean;
  readonly strong?: boolean;
  /** Makes the text a link. */
  readonly target?: string;
}
