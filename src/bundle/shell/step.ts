import {
  message,
  type Localized,
  type Message,
  type MessageData,
} from '../../design/model/message.ts';
import { chainCommands } from './remote.ts';

/** One kind of step for the runbook, the plan of a change, and the scripts that carry them out. */
export interface Step {
  readonly title: Localized | Message;
  readonly run: readonly StepItem[];
  /** Its commands fail unless the step has reached its goal. */
  readonly check: readonly StepItem[];
  readonly undo: readonly StepItem[];
  /** It changes nothing on the hosts, so its check may pass before it. */
  readonly looks?: true;
}

export type StepItem = StepText | StepCommands | { readonly list: readonly Message[] };

interface Conditional {
  /** `setup.sh` plays it only if some hosts have these facts. See `pick` in `runner/sort-hosts.sh`. */
  readonly only?: string;
}

export interface StepText extends Conditional {
  readonly text: Message;
  /**
   * Only a person can do this. A script stops here until the commands `isDone` pass. Without them, it
   * stops once.
   */
  readonly byHand?: { readonly isDone?: readonly string[] };
  /** When a script prints the text. It prints no other texts. */
  readonly shown?: 'on-failure' | 'at-end';
}

/** Never optional: a condition belongs in the commands, not in the sentence before them. */
export interface StepCommands extends Conditional {
  readonly commands: readonly string[];
  /** A script writes their output to a log, unless they ask a question or show a result. */
  readonly terminal?: 'asks' | 'shows';
}

export const stepText = (said: Localized, data?: MessageData): StepText => ({
  text: message(said, data),
});
/** @param isDone commands that pass only if the person has done it */
export const byHand = (said: Localized, data?: MessageData, isDone?: StepCommands): StepText => ({
  ...stepText(said, data),
  byHand: isDone === undefined ? {} : { isDone: isDone.commands },
});
/** What to do if the commands fail. In a check, it explains only the commands after it. */
export const ifItFails = (said: Localized, data?: MessageData): StepText => ({
  ...stepText(said, data),
  shown: 'on-failure',
});
/** What a person must do later. A script does not wait for it. */
export const stepReminder = (said: Localized, data?: MessageData): StepText => ({
  ...stepText(said, data),
  shown: 'at-end',
});

/** Commands of which each runs only if the previous one was successful. */
export const stepCommands = (...lines: readonly string[]): StepCommands => ({
  commands: chainCommands(lines),
});
export const interactiveCommands = (...lines: readonly string[]): StepCommands => ({
  ...stepCommands(...lines),
  terminal: 'asks',
});
export const commandsWithOutput = (...lines: readonly string[]): StepCommands => ({
  ...stepCommands(...lines),
  terminal: 'shows',
});
