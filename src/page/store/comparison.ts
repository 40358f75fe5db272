import { message, type Message } from '../../design/model/message.ts';
import type { Topology } from '../../design/model/topology.ts';

/** One side of a comparison. */
export interface ComparedState {
  /** Unique among the states that the user can choose to compare. */
  readonly id: string;
  readonly name: Message;
  /** Null for the open design, which may still change. */
  readonly topology: Topology | null;
}

export const now: ComparedState = {
  id: 'now',
  name: message({ en: 'My design, now' }),
  topology: null,
};

let received = 0;

/**
 * Wraps a design from a file, link or text as one side of a comparison. It is not stored, so it
 * gets a temporary id.
 */
export function externalComparedState(name: Message, topology: Topology): ComparedState {
  received += 1;
  return { id: `given ${received}`, name, topology };
}

export function isExternalState({ id }: ComparedState): boolean {
  return id.startsWith('given ');
}

/**
 * Two states of a design, shown as one picture on the canvas. Accepting a change applies it to
 * `before`, and undoing it reverts it in `after`. Either removes it from the list of changes.
 */
export interface ShownComparison {
  readonly before: ComparedState;
  readonly after: ComparedState;
  readonly tab?: 'changes' | 'meaning' | 'steps';
  /** Notes on content of the compared text or file that the comparison does not show. */
  readonly notes?: readonly Message[];
  /** The id of a state that the user has not chosen. A plan from it first asks what is running. */
  readonly unconfirmed?: string | undefined;
  /** Opens the compared file or link as a separate design instead. */
  readonly openApart?: () => void;
  readonly decided?: Decided;
}

/**
 * The user's last decision to accept or undo changes in a comparison, kept so that it can be
 * undone.
 */
export interface Decided {
  readonly label: Message;
  readonly previous: ShownComparison;
  /** Whether the decision edited the open design, and so is also its last undo step. */
  readonly isEdit: boolean;
  /** The earlier state before any change was accepted. Verdicts and plans start from it. */
  readonly start: Topology;
}
