/** A run of text with uniform formatting. */
export interface TextSpan {
  readonly text: string;
  readonly code?: boolean;
  readonly strong?: boolean;
  /** Makes the text a link. */
  readonly target?: string;
}
