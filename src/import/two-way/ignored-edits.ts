import type { Localized } from '../../design/model/message.ts';
import { sameValue } from '../../design/model/utils/same-value.ts';
import type { Flowchart } from '../flowchart.ts';
import { oneLine } from '../mermaid/shapes/label-readings.ts';
import { firstLine } from '../mermaid/shapes/roles.ts';
import type { ComparedTexts } from './text-edits.ts';

const marginEdited: Localized = {
  en: 'Only hosts and locations can be changed here, so Apply discards your other edits. To keep those edits, copy the text and save it elsewhere. To change connections, use the “Cluster” view.',
};

const followsDesign: Localized = {
  en: 'Editing “{label}” has no effect, because this text is generated from the design. Edit the shape that shows the host’s name, or use “Hosts”.',
};

const processMoved: Localized = {
  en: '{process} is part of {host}, and cannot be moved or deleted separately.',
};

/**
 * Adds a note for the edits of `text` that cannot change the design, so that none is lost in silence.
 * @param flattened `drawn` without its layers
 */
export function noteIgnoredEdits({ plan, drawn, text }: ComparedTexts, flattened: Flowchart): void {
  const drawnLabels = new Set(labelsIn(drawn).map(String));
  const [, typed] = labelsIn(text).find((each) => !drawnLabels.has(String(each))) ?? [];
  const { guides } = drawn;
  if (guides && !sameValue(guides.margin, text.guides?.margin)) plan.addNote(marginEdited);
  for (const { id, label, host } of drawn.processes ?? []) {
    const owner = text.vertices.find((each) => each.id === host);
    if (owner && text.processes?.every((each) => each.id !== id || each.host !== host))
      plan.noteIfUnchanged(processMoved, { process: oneLine(label), host: firstLine(owner.label) });
  }
  const isLayered = !guides && flattened.vertices.some(({ stated }) => stated !== undefined);
  if (isLayered && typed !== undefined && plan.notes.length === 0)
    plan.noteIfUnchanged(followsDesign, { label: oneLine(typed) });
}

function labelsIn({
  vertices,
  edges,
  subgraphs,
  processes = [],
}: Flowchart): (readonly [id: string, label: string])[] {
  return [
    ...[...vertices, ...processes].map(({ id, label }) => [id, label] as const),
    ...edges.flatMap(({ to, label }) => (label === undefined ? [] : [[to, label] as const])),
    ...subgraphs.map(({ id, title }) => [id, title] as const),
  ];
}
