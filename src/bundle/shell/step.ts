import {
  message,
  type Localized,
  type Message,
  type MessageData,
} from '../../design/model/message.ts';
import { chained, looped } from './remote.ts';

/** One kind of step for the runbook, the plan of a change, and the scripts that carry them out. */
export interface Step {
  readonly title: Localized | Message;
  readonly run: readonly Item[];
  /** Its commands fail unless the step has reached its goal. */
  readonly check: readonly Item[];
  readonly undo: readonly Item[];
}

export type Item = Text | Commands | { readonly list: readonly Message[] };

export interface Text {
  readonly text: Message;
  /** Only a person can do this. A script stops here, and goes on when it is started again. */
  readonly byHand?: true;
}

/** Never optional: a condition belongs in the commands, not in the sentence before them. */
export interface Commands {
  readonly commands: readonly string[];
  /** They ask a question, so a script leaves the terminal to them. */
  readonly asks?: true;
}

export const text = (said: Localized, data?: MessageData): Text => ({ text: message(said, data) });
export const byHand = (said: Localized, data?: MessageData): Text => ({
  ...text(said, data),
  byHand: true,
});

/** Commands of which each runs only if the previous one was successful. */
export const commands = (...lines: readonly string[]): Commands => ({
  commands: chained(looped(lines)),
});
export const asking = (...lines: readonly string[]): Commands => ({
  ...commands(...lines),
  asks: true,
});
