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
  readonly run: readonly StepItem[];
  /** Its commands fail unless the step has reached its goal. */
  readonly check: readonly StepItem[];
  readonly undo: readonly StepItem[];
}

export type StepItem = StepText | StepCommands | { readonly list: readonly Message[] };

export interface StepText {
  readonly text: Message;
  /** Only a person can do this. A script stops here, and goes on when it is started again. */
  readonly byHand?: true;
}

/** Never optional: a condition belongs in the commands, not in the sentence before them. */
export interface StepCommands {
  readonly commands: readonly string[];
  /** They ask a question, so a script leaves the terminal to them. */
  readonly asks?: true;
}

export const say = (said: Localized, data?: MessageData): StepText => ({
  text: message(said, data),
});
export const byHand = (said: Localized, data?: MessageData): StepText => ({
  ...say(said, data),
  byHand: true,
});

/** Commands of which each runs only if the previous one was successful. */
export const commands = (...lines: readonly string[]): StepCommands => ({
  commands: chained(looped(lines)),
});
export const asking = (...lines: readonly string[]): StepCommands => ({
  ...commands(...lines),
  asks: true,
});
