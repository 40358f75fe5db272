import type { Disagreement } from '../../import/disagreement.ts';
import type { ImportCandidate } from '../../import/import-candidate.ts';
import type { Correction } from '../../import/mermaid/corrections.ts';
import type { Topology } from '../../design/model/topology.ts';

/** The files that the open design was read from. */
export interface Imported {
  readonly designId: string;
  readonly files: readonly File[];
  /** The designs in the files. */
  readonly candidates: readonly ImportCandidate[];
  /**
   * The interpretations of the files (candidate and corrections) that were opened, oldest first.
   * Undo returns to an earlier one.
   */
  readonly readings: readonly ChosenReading[];
  /** Conflicts between the files that the user resolved by keeping the design's current value. */
  readonly confirmed?: readonly Disagreement[];
}

export interface ChosenReading {
  /** Index into `Imported.candidates`. */
  readonly chosen: number;
  /** The user's corrections of how a diagram was read, by shape id. */
  readonly corrections: ReadonlyMap<string, Correction>;
  /** The chosen candidate, with `corrections` applied. */
  readonly candidate: ImportCandidate;
  /** The design as it was opened. */
  readonly topology: Topology;
}
