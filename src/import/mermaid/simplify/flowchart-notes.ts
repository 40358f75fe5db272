import type { TopologyIndex } from '../../../design/graph/topology-index.ts';
import { deviceIdOf } from '../../../design/model/load-balancing/devices.ts';
import { diagramClasses } from '../../../picture/mermaid/classes.ts';
import { notesFrameId } from '../../../picture/mermaid/words.ts';
import {
  withoutVertices,
  type Flowchart,
  type FlowchartVertex,
  type NamedPlace,
} from '../../flowchart.ts';

/** A note in a flowchart. */
export interface DrawnNote {
  /** Id of its shape. */
  readonly id: string;
  readonly text: string;
  /** Id of the shape that a line joins it to, otherwise of the subgraph around it. */
  readonly on: string | undefined;
  /** The host or location that the note's first line names, with the enclosing locations. */
  readonly places?: readonly NamedPlace[];
}

/**
 * Separates the notes from a flowchart, so that words such as “etcd” in them are not read as roles.
 */
export function extractNoteShapes(flowchart: Flowchart): {
  readonly rest: Flowchart;
  readonly notes: readonly DrawnNote[];
} {
  const { vertices, edges } = flowchart;
  const subgraphs = flowchart.subgraphs.filter(({ id }) => !id.startsWith(notesFrameId));
  const shapes = vertices.filter(isNoteShape);
  const ids = new Set(shapes.map(({ id }) => id));
  const owners = new Map<string, string>();
  for (const { id, members } of subgraphs) for (const member of members) owners.set(member, id);
  for (const { from, to } of edges.toReversed()) {
    if (!ids.has(to)) owners.set(from, to);
    if (!ids.has(from)) owners.set(to, from);
  }
  return {
    rest: withoutVertices({ ...flowchart, subgraphs }, ids),
    notes: shapes.map(({ id, label, stated }) => ({
      id,
      text: label,
      on: owners.get(id),
      ...(stated && { places: stated.places }),
    })),
  };
}

/**
 * Whether a vertex is a note: it has the note class, or is a flag or a text with an ID such as
 * `note2>text]`.
 */
export function isNoteShape({ id, shape, classes }: FlowchartVertex): boolean {
  const hasNoteId = (shape === 'other' || shape === 'text') && /^note\d*$/i.test(id);
  return classes.includes(diagramClasses.note.name) || hasNoteId;
}

/** The host, device or failure domain that a note on a shape with these elements belongs to. */
export function pickNoteOwner(
  index: TopologyIndex,
  elements: readonly string[],
): string | undefined {
  return (
    deviceIdOf(elements[0] ?? '') ??
    elements.find((id) => index.hosts.has(id) || index.domains.has(id)) ??
    elements.map((id) => index.components.get(id)?.host).find((id) => id !== undefined)
  );
}
