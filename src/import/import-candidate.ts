import type { Flowchart } from './flowchart.ts';
import type { Message } from '../design/model/message.ts';
import type { Topology } from '../design/model/topology.ts';
import type { ImportedDesign, ImportFailure } from './importer.ts';
import type { PageTables } from './page-tables.ts';

/** What to read of a diagram whose edits cannot be applied: its embedded design, or its drawing. */
export const diagramChoices = ['design', 'drawing'] as const;
export type DiagramChoice = (typeof diagramChoices)[number];

/** A part of a file that may be a design: the whole file, or one block of a Markdown page. */
export interface ImportCandidate {
  /** File name, with the nearest heading of a block. */
  readonly title: string;
  /** First line in the file, from 1. */
  readonly line: number;
  readonly result:
    | { readonly ok: true; readonly design: ImportedDesign }
    | {
        readonly ok: false;
        readonly failure: ImportFailure;
        /**
         * A partial design from a diagram that seems to show no control plane, in case the user
         * wants it anyway.
         */
        readonly design?: ImportedDesign;
      };
  /** Whether it is a diagram that was read, and shows something other than a cluster. */
  readonly isUnrelated?: boolean | undefined;
  /**
   * For an edited Quorate diagram: its original design, and notes on the edits that could not be
   * applied.
   */
  readonly edited?: { readonly from: Topology; readonly notes: readonly Message[] };
  /** Why the diagram is refused until the file is read again with a `DiagramChoice`. */
  readonly needsChoice?: Message;
  /** The verdict that the title of a Mermaid text states, which no edit of the text updates. */
  readonly statedVerdict?: 'green' | 'other' | undefined;
  /** The parsed diagram, which can be read again with corrections. */
  readonly drawing?: {
    readonly flowchart: Flowchart;
    readonly name: string;
    /** The tables on the diagram's page, which every reading is compared with. */
    readonly tables?: PageTables;
  };
}

/** Drops the diagrams that show something else, unless nothing would be left. */
export function withoutUnrelatedDiagrams(
  all: readonly ImportCandidate[],
): readonly ImportCandidate[] {
  const related = all.filter(({ isUnrelated }) => !isUnrelated);
  return related.length > 0 ? related : all;
}

/** Creates a candidate from a complete topology instead of a diagram. */
export function candidateFromTopology(title: string, topology: Topology): ImportCandidate {
  const design = {
    name: topology.metadata.name,
    topology,
    elements: [],
    shapes: [],
    notes: [],
    kept: [],
  };
  return { title, line: 1, result: { ok: true, design } };
}
