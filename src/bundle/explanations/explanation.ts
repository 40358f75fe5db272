import type { WrittenText } from '../../design/model/message.ts';

/** The explanation that users see for one line of an exported file. */
export interface LineReason {
  /** Matches the line, its indent taken off. The first line that matches is the one explained. */
  readonly line: RegExp;
  readonly reason: WrittenText;
  /** The evidence for `reason`: a document and its version, or the program that was tested. */
  readonly source: string;
}

/** Explains the files with a certain path. */
export interface Explanation {
  /** Matches the path in the bundle. */
  readonly path: RegExp;
  readonly about: WrittenText;
  readonly lines: readonly LineReason[];
}
