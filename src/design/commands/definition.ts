import {
  message,
  renderMessage,
  type Localized,
  type Message,
  type MessageData,
} from '../model/message.ts';
import type { Topology } from '../model/topology.ts';
import type { Command, CommandType } from './command.ts';

export type CommandOf<T extends CommandType> = Extract<Command, { type: T }>;

/** Applies any command. Throws {@link EditRefusal}. */
export type Edit = (topology: Topology, command: Command) => Topology;

/** What a command type does, and the name of its undo step. */
export interface CommandDefinition<T extends CommandType> {
  /**
   * The edited document, or the same object if nothing changes. Throws {@link EditRefusal} if the edit
   * cannot be made. `edit` is for commands that consist of others.
   */
  readonly apply: (topology: Topology, command: CommandOf<T>, edit: Edit) => Topology;
  /**
   * Describes what the command does to `before`. Must also work if `before` rejects the command.
   */
  readonly label: (before: Topology, command: CommandOf<T>) => Message;
}

/** Thrown for an edit that is not possible. `applyCommand` catches it and returns the reason. */
export class EditRefusal extends Error {
  readonly reason: Message;

  constructor(reason: Message) {
    super(renderMessage(reason, 'en'));
    this.reason = reason;
  }
}

export function refuseCommand(text: Localized, data?: MessageData): never {
  throw new EditRefusal(message(text, data));
}

/** Calls `plan`, and returns its result or the reason of its `EditRefusal`. */
export function tryPlan<T>(
  plan: () => T,
): { plan: T; refusal?: undefined } | { plan?: undefined; refusal: Message } {
  try {
    return { plan: plan() };
  } catch (error) {
    if (error instanceof EditRefusal) return { refusal: error.reason };
    throw error;
  }
}
