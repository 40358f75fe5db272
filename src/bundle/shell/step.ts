import {
  message,
  type Localized,
  type Message,
  type MessageData,
} from '../../design/model/message.ts';
import { chainCommands } from './remote.ts';

/**
 * A step of the runbook or of a plan. The Markdown pages and the scripts are both generated from
 * it.
 */
export interface Step {
  readonly title: Localized | Message;
  readonly run: readonly StepItem[];
  /** The “Verify” part. Its commands fail unless the step has reached its goal. */
  readonly check: readonly StepItem[];
  readonly undo: readonly StepItem[];
  /** Marks a read-only step. Its check may pass even before the step has run. */
  readonly looks?: true;
}

export type StepItem = StepText | StepCommands | { readonly list: readonly Message[] };

interface Conditional {
  /**
   * A condition on hosts, such as `due !node`. `setup.sh` runs the item only if a host matches. See
   * `pick` in `runner/verify-hosts.sh`.
   */
  readonly only?: string;
  /** Set if only the page has the item, for a person to read or type. Scripts leave it out. */
  readonly isTyped?: true;
}

export interface StepText extends Conditional {
  readonly text: Message;
  /**
   * Marks a manual task. A script stops here until the commands in `isDone` pass. Without them, it
   * stops once.
   */
  readonly byHand?: { readonly isDone?: readonly string[] };
  /** Lines to add (`+`) and to remove (`-`) in a file, which are shown below a manual task. */
  readonly diff?: readonly string[];
  /**
   * A host that `change.sh` verifies here, because it may not respond earlier. The script verifies
   * all others before its first step.
   */
  readonly verifies?: string;
  /** When a script prints this text: after a failure, or as a reminder at the end. */
  readonly shown?: 'on-failure' | 'at-end';
}

/**
 * Commands that always run. Put any condition into the commands, not into the text before them,
 * which a script does not evaluate.
 */
export interface StepCommands extends Conditional {
  readonly commands: readonly string[];
  /**
   * Connects the commands to the terminal, because they prompt (`asks`) or print a result
   * (`shows`). Otherwise a script logs their output.
   */
  readonly terminal?: 'asks' | 'shows';
}

export const stepText = (said: Localized, data?: MessageData): StepText => ({
  text: message(said, data),
});
/**
 * A manual task, at which a script stops.
 * @param isDone commands that pass only once the task is done
 */
export const byHand = (said: Localized, data?: MessageData, isDone?: StepCommands): StepText => ({
  ...stepText(said, data),
  byHand: isDone === undefined ? {} : { isDone: isDone.commands },
});
/** What to do if the commands fail. In a check, it explains only the commands after it. */
export const failureHint = (said: Localized, data?: MessageData): StepText => ({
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

/** Keeps items out of the scripts. */
export const typedOnly = (
  items: readonly (StepText | StepCommands)[],
): (StepText | StepCommands)[] => items.map((item) => ({ ...item, isTyped: true }));

/** The texts of `items`, without their commands. */
export function textsOfItems(items: readonly StepItem[]): Message[] {
  return items.flatMap((item) => ('text' in item ? item.text : []));
}
