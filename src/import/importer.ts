import type { TypedList } from '../design/lists/list-row.ts';
import type { Message } from '../design/model/message.ts';
import type { Topology } from '../design/model/topology.ts';
import type { Disagreement } from './disagreement.ts';

/** Explains how one element was recognised. */
export interface ImportedElement {
  readonly id: string;
  readonly name: string;
  /** The kind that was recognised, such as `host`, `load-balancer` or `zone`. */
  readonly readAs: string;
  readonly evidence: Message;
  /** How certain the recognition is. Always `sure` for a topology file. */
  readonly confidence: 'sure' | 'likely' | 'guess';
  /** Other possible kinds. */
  readonly alternatives: readonly string[];
}

/** A shape or subgraph of a diagram, with the result of reading it. */
export interface ImportedShape {
  /** Its id in the text. */
  readonly node: string;
  readonly label: string;
  /** Whether it is a subgraph. */
  readonly box: boolean;
  /**
   * The kind that was recognised: components of one host joined by `+`, an endpoint, a failure
   * domain, `group`, `inside` for a part of a host, or `note` for text that is kept in the
   * description.
   */
  readonly readAs: string;
  /** Number of elements that it represents. */
  readonly count: number;
  /** Id of the subgraph or shape with the same host. Absent if it has its own host. */
  readonly host?: string;
  /** Id of the subgraph of its failure domain. */
  readonly zone?: string;
  readonly evidence: Message;
  readonly confidence: 'sure' | 'likely' | 'guess';
  readonly alternatives: readonly string[];
  /** Ids of the elements that it became, or is part of. */
  readonly elements: readonly string[];
}

/** One design found in a file. */
export interface ImportedDesign {
  readonly name: string;
  readonly topology: Topology;
  readonly elements: readonly ImportedElement[];
  /** All shapes and subgraphs, in text order. Empty if the design was not read from a diagram. */
  readonly shapes: readonly ImportedShape[];
  /** Assumptions, missing values and unknown parts. */
  readonly notes: readonly Message[];
  /** Only for a table of hosts: the notes about its rows, without those about missing files. */
  readonly listNotes?: readonly Message[];
  /** The lists of hosts that were read. */
  readonly lists?: readonly TypedList[];
  /** The notes that even a short report shows, such as those on guessed roles. */
  readonly guesses?: readonly Message[];
  /** What the user is asked to check. Every output shows these once. They change no verdict. */
  readonly requests?: readonly Message[];
  readonly disagreements?: readonly Disagreement[];
  /** Texts of the diagram that the topology cannot express. */
  readonly kept: readonly string[];
}

/** Position of an error in a text, counted from 1. */
export interface ImportFailure {
  readonly line?: number;
  readonly column?: number;
  readonly message: Message;
}
