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
  /** Each way in which the files were read, the latest last. Undo returns to an earlier one. */
  readonly readings: readonly ChosenReading[];
  /** The user has answered these with the value that the design had already. */
  readonly confirmed?: readonly Disagreement[];
}

export interface ChosenReading {
  /** Position in the candidates. */
  readonly chosen: number;
  /** By the id of a shape in a diagram. */
  readonly corrections: ReadonlyMap<string, Correction>;
  /** With the corrections applied. */
  readonly candidate: ImportCandidate;
  /** The design as it was opened. */
  readonly topology: Topology;
}
