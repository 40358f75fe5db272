import { hasContent } from '../../design/model/has-content.ts';
import { localizedTexts, message, type Message } from '../../design/model/message.ts';
import type { Topology } from '../../design/model/topology.ts';
import { isSameDesign } from '../../import/open/same-design.ts';
import { holdSameDesign } from '../../design/persistence/canonical-text.ts';
import { writeOwnText } from '../../design/persistence/own-text.ts';
import type { DesignStorage } from '../platform/design-storage.ts';
import type { Origin, Workspace } from '../platform/react/workspace.tsx';
import { readStoredDesign } from '../platform/stored-design.ts';
import { givenState, now } from '../store/comparison.ts';
import { showDesign } from './open-design.ts';

export const receivedTexts = localizedTexts({
  here: '{name} has no changes. This browser already has the design, so that one is open.',
  published: 'As published',
});

/** Number of stored designs to look at. */
const lookedAt = 50;

/**
 * Opens a design from a file or link. If this browser has the design in another state, shows the
 * changes instead of a second design with the same name.
 */
export async function receiveDesign(
  workspace: Workspace,
  storage: DesignStorage,
  topology: Topology,
  { name, handle, edited }: Origin & { readonly name: Message },
): Promise<void> {
  const { document, session, openDesign } = workspace;
  const openApart = (): void => openDesign(topology, { handle });
  const known = await findKnown(workspace, storage, topology);
  // A file that has nothing new can be opened to go on working in it.
  if (known === undefined || (known.isEqual && handle !== undefined)) {
    openApart();
    if (edited === undefined) return;
    const before = givenState(message(receivedTexts.published), edited.from);
    session.getState().compare({ before, after: now, notes: edited.notes });
    return;
  }
  if (known.id !== document.getState().designId) {
    showDesign(document, session, known.id, known.topology);
  }
  const notes = edited?.notes ?? [];
  if (known.isEqual && notes.length === 0) {
    session.getState().leave('compare');
    session.getState().notify('info', message(receivedTexts.here, { name }));
    return;
  }
  const after = givenState(name, topology);
  session.getState().compare({ before: now, after, notes, openApart });
}

interface Known {
  readonly id: string;
  readonly topology: Topology;
  readonly isEqual: boolean;
}

/** An equal design, or else another state of it: the open design, then the newest stored one. */
async function findKnown(
  { document }: Workspace,
  storage: DesignStorage,
  given: Topology,
): Promise<Known | undefined> {
  // Without storage, there is nothing to look at, and the design still opens.
  const stored = await storage.listNewest(lookedAt).catch(() => []);
  const { designId, topology, readOnly } = document.getState();
  const text = writeOwnText(given);
  // A design that is only read is not one of this browser's.
  const states = readOnly
    ? []
    : [{ id: designId, topology, isEqual: holdSameDesign(writeOwnText(topology), text) }];
  for (const design of stored) {
    if (design.id === designId || design.name !== given.metadata.name) continue;
    const reading = await readStoredDesign(design);
    const isEqual = holdSameDesign(design.text, text);
    if (reading.ok) states.push({ id: design.id, topology: reading.topology, isEqual });
  }
  return (
    states.find(({ isEqual }) => isEqual) ??
    states.find((state) => hasContent(state.topology) && isSameDesign(state.topology, given))
  );
}
