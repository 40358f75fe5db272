import { applyCommand } from '../../design/commands/apply.ts';
import type { Command, DropTarget } from '../../design/commands/command.ts';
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
import type { ShapeMeaning, ViewId } from '../../picture/mermaid/view.ts';
import type { Flowchart } from '../flowchart.ts';
import type { Chart, ShapeDifferences } from './comparison.ts';

const texts = localizedTexts({
  refused: '“{what}” was not applied. {reason}',
});

/** Collects commands. Each is tried on the result of the previous ones. */
export class TextEdits {
  readonly commands: Command[] = [];
  readonly #notes = new Map<string, Message>();
  readonly #idle: Message[] = [];
  #index: TopologyIndex;

  constructor(base: Topology) {
    this.#index = indexTopology(base);
  }

  /** The design after the commands so far. */
  get index(): TopologyIndex {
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
    const { topology } = this.#index;
    const result = applyCommand(topology, command);
    if (!result.ok) {
      this.addNote(texts.refused, { what, reason: result.reason });
      return undefined;
    }
    if (result.topology === topology) return [];
    const before = usedIds(topology);
    this.commands.push(command);
    this.#index = indexTopology(result.topology);
    return [...usedIds(result.topology)].filter((id) => !before.has(id));
  }
}

/** A Mermaid text before and after its edits, with the design elements that its shapes represent. */
export interface ComparedTexts extends ShapeDifferences {
  readonly plan: TextEdits;
  readonly view: ViewId;
  /** Both texts as they were parsed. */
  readonly drawn: Flowchart;
  readonly text: Flowchart;
  /** Both texts without their layers, notes and appliances. */
  readonly old: Chart;
  readonly edited: Chart;
  /** The elements of each shape in the previous text. */
  readonly oldShapes: ReadonlyMap<string, ShapeMeaning>;
  /** The elements of each shape in the edited text. New elements are added to this map. */
  readonly shapes: Map<string, ShapeMeaning>;
  /** Ids of new components. */
  readonly made: Set<string>;
}

/** The ids of the elements that a shape represents. */
export function elementsOf(shapes: ComparedTexts['oldShapes'], shape = ''): readonly string[] {
  return shapes.get(shape)?.elements ?? [];
}

/** The host or location that a shape of the edited text represents. */
export function placeOf(
  { plan, shapes }: ComparedTexts,
  shape: string | undefined,
): string | undefined {
  return elementsOf(shapes, shape).find(
    (id) => plan.index.hosts.has(id) || plan.index.domains.has(id),
  );
}

/** Puts a component on the host `place`, or else on a new host in the location `place`, if any. */
export function dropTargetOf({ index }: TextEdits, place: string | undefined): DropTarget {
  if (place === undefined) return {};
  return index.hosts.has(place) ? { host: place } : { failureDomain: place };
}
