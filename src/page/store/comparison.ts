import { message, type Message } from '../../design/model/message.ts';
import type { Topology } from '../../design/model/topology.ts';

/** One side of a comparison. */
export interface ComparedState {
  /** Tells the states in the list apart. */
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

/** A state from a file, a link or a text, which no storage has. */
export function givenState(name: Message, topology: Topology): ComparedState {
  received += 1;
  return { id: `given ${received}`, name, topology };
}

export function isGiven({ id }: ComparedState): boolean {
  return id.startsWith('given ');
}

/**
 * Two states of a design, shown as one picture on the canvas. Accepting a change takes it into the
 * earlier state, and undoing it takes it out of the later one. So each decision shortens the list.
 */
export interface ShownComparison {
  readonly before: ComparedState;
  readonly after: ComparedState;
  readonly tab?: 'changes' | 'meaning' | 'steps';
  /** Parts of a text or file that the states do not show. */
  readonly notes?: readonly Message[];
  /** Opens what came from outside as a separate design instead. */
  readonly openApart?: () => void;
  readonly decided?: Decided;
}

/** The last decision, so that it can be undone. */
export interface Decided {
  readonly label: Message;
  readonly previous: ShownComparison;
  /** Whether it is also the last step in the history of the design. */
  readonly isEdit: boolean;
  /** The earlier state before any change was accepted. Verdicts and plans start from it. */
  readonly start: Topology;
}
