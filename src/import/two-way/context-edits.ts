import { message, type Localized, type Message } from '../../design/model/message.ts';
import type { Flowchart } from '../flowchart.ts';

const notApplied: Localized = {
  en: 'Editing the “Context” view does not change the design. Change services and their connections in Settings. To keep your edits, copy the text and save it elsewhere.',
};

/**
 * A note if shapes or arrows of the view `context` were edited. None of them is a host or a component,
 * so no edit may be applied as one.
 */
export function contextEditNote(drawn: Flowchart, edited: Flowchart): Message | undefined {
  return contentOf(drawn) === contentOf(edited) ? undefined : message(notApplied);
}

function contentOf({ vertices, edges, subgraphs }: Flowchart): string {
  return [
    ...vertices.map(({ id, label, shape }) => [id, label, shape]),
    ...edges.map(({ from, to, label, stroke, arrows }) => [from, to, label, stroke, arrows]),
    ...subgraphs.map(({ id, title }) => [id, title]),
  ]
    .map((each) => JSON.stringify(each))
    .toSorted()
    .join();
}
