import { applyCommand } from '../../design/commands/apply.ts';
import type { Command } from '../../design/commands/command.ts';
import { indexTopology, type TopologyIndex } from '../../design/graph/topology-index.ts';
import {
  localizedTexts,
  message,
  type Localized,
  type Message,
  type MessageData,
} from '../../design/model/message.ts';
import { usedIds } from '../../design/model/ids.ts';
import type { Topology } from '../../design/model/topology.ts';
import type { ShapeMeaning } from '../../picture/mermaid/view.ts';

const texts = localizedTexts({
  refused: '“{what}” was not applied. {reason}',
});

/** Collects commands. Each is tried on the result of the previous ones. */
export class TextEdits {
  readonly commands: Command[] = [];
  readonly #notes = new Map<string, Message>();
  readonly #idle: Message[] = [];
  #topology: Topology;
  #index: TopologyIndex | undefined;

  constructor(base: Topology) {
    this.#topology = base;
  }

  get topology(): Topology {
    return this.#topology;
  }

  get index(): TopologyIndex {
    this.#index ??= indexTopology(this.#topology);
    return this.#index;
  }

  get notes(): readonly Message[] {
    return [...this.#notes.values(), ...(this.commands.length === 0 ? this.#idle : [])];
  }

  /**
   * Adds a note that is shown only if there are no commands, because otherwise a command may have
   * caused the difference.
   */
  noteIfUnchanged(text: Localized, data: MessageData): void {
    this.#idle.push(message(text, data));
  }

  addNote(text: Localized, data: MessageData = {}): void {
    const made = message(text, data);
    this.#notes.set(JSON.stringify(made), made);
  }

  /**
   * Adds a command. If it is rejected, the reason becomes a note.
   * @param what the shape or edge that caused it, as named in the text
   * @returns the ids of new elements, or undefined if the command was rejected
   */
  run(command: Command, what: string): readonly string[] | undefined {
    const result = applyCommand(this.#topology, command);
    if (!result.ok) {
      this.addNote(texts.refused, { what, reason: result.reason });
      return undefined;
    }
    if (result.topology === this.#topology) return [];
    const before = usedIds(this.#topology);
    this.commands.push(command);
    this.#topology = result.topology;
    this.#index = undefined;
    return [...usedIds(result.topology)].filter((id) => !before.has(id));
  }
}

/** The design elements that the shapes of a Mermaid text represent, before and after its edits. */
export interface KnownShapes {
  readonly plan: TextEdits;
  /** Maps ids in the edited text to ids in the previous text. */
  readonly before: ReadonlyMap<string, string>;
  /** The elements of each shape in the edited text, including new shapes. */
  readonly shapes: ReadonlyMap<string, ShapeMeaning>;
  /** The elements of each shape in the previous text. */
  readonly oldShapes: ReadonlyMap<string, ShapeMeaning>;
}
