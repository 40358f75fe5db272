import type { Command } from '../../design/commands/command.ts';
import type { Draft } from '../diagnostics/support/draft.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import type { Localized, Message, MessageData } from '../../design/model/message.ts';

/** An edit that might make the API more available. Only its evaluation shows whether it does. */
export interface Candidate {
  /** Unique in a design, and always the same for the same design. */
  readonly id: string;
  /**
   * Only the best of the candidates with the same choice is suggested (the best zone for a new
   * host).
   */
  readonly choice: string;
  readonly label: Message;
  readonly commands: readonly Command[];
}

/**
 * Generates candidates of one kind, most promising first and one at a time, so that the caller can
 * stop. Equivalent candidates can be omitted, for example an equal host or a zone with equal
 * contents.
 */
export type CandidateFamily = (index: TopologyIndex) => Iterable<Candidate>;

/** Maximum number of elements that a candidate may change. A larger change is a redesign. */
export const mostTouched = 40;

/** Converts a draft to a candidate, or to none if an edit was rejected or nothing changes. */
export function fromDraft(
  draft: Draft,
  id: string,
  choice: string,
  text: Localized,
  data?: MessageData,
): readonly Candidate[] {
  const { commands } = draft;
  if (commands === undefined) return [];
  return [{ id, choice, label: data === undefined ? { text } : { text, data }, commands }];
}
