import { hasContent } from '../../../design/model/has-content.ts';
import { localizedTexts, message, type Message } from '../../../design/model/message.ts';
import { withoutPrivateValues } from '../../../design/model/provenance/private-values.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { isSameDesign } from '../../../import/open/same-design.ts';
import { holdSameDesign } from '../../../design/persistence/canonical-text.ts';
import { serialiseForStorage } from '../../../design/persistence/own-text.ts';
import type { DesignStorage } from '../../platform/storage/design-storage.ts';
import type { Origin, Workspace } from '../../platform/react/workspace.tsx';
import { readStoredDesign } from '../../platform/storage/stored-design.ts';
import { externalComparedState, now } from '../../store/comparison.ts';
import { showDesign } from './open-design.ts';
import { mayLeaveDesign } from '../../platform/storage/may-leave-design.ts';

export const receivedTexts = localizedTexts({
  here: '{name} matches a design that is already in this browser, so that design was opened.',
  published: 'As published',
});

/** How many of the newest stored designs are searched for a match. */
const maxCandidates = 50;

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
  const known = await findKnownDesign(workspace, storage, topology, edited?.from);
  // Open it as its own design if it is unknown. Do the same for an unchanged writable file, so that
  // the user can go on working in that file.
  if (known === undefined || (known.isEqual && handle !== undefined)) {
    if (!mayLeaveDesign(document, session)) return;
    openApart();
    if (edited === undefined) return;
    const before = externalComparedState(message(receivedTexts.published), edited.from);
    session.getState().compare({ before, after: now, notes: edited.notes });
    return;
  }
  if (known.id !== document.getState().designId) {
    if (!mayLeaveDesign(document, session)) return;
    showDesign(document, session, known.id, known.topology);
  }
  const notes = edited?.notes ?? [];
  if (known.isEqual && notes.length === 0) {
    session.getState().leave('compare');
    session.getState().notify('info', message(receivedTexts.here, { name }));
    return;
  }
  const after = externalComparedState(name, topology);
  session.getState().compare({ before: now, after, notes, openApart });
}

interface Known {
  readonly id: string;
  readonly topology: Topology;
  readonly isEqual: boolean;
}

/**
 * Finds `given` among this browser's designs: an identical one, or else another revision of it. The
 * open design is tried first, then stored ones, newest first.
 * @param source the design from which an edited diagram was exported
 */
async function findKnownDesign(
  { document }: Workspace,
  storage: DesignStorage,
  given: Topology,
  source: Topology | undefined,
): Promise<Known | undefined> {
  // If the storage fails, search no stored designs, so that the design still opens.
  const stored = await storage.listNewest(maxCandidates).catch(() => []);
  const { designId, topology, readOnly } = document.getState();
  const text = serialiseForStorage(given);
  const stateOf = (id: string, own: Topology): Known => ({
    id,
    topology: own,
    // A link or an export of a design lacks its private values.
    isEqual: [...new Set([own, withoutPrivateValues(own)])].some((each) =>
      holdSameDesign(serialiseForStorage(each), text),
    ),
  });
  // Skip the open design if it is read-only, because this browser has not stored it.
  const states = readOnly ? [] : [stateOf(designId, topology)];
  for (const design of stored) {
    if (design.id === designId || design.name !== given.metadata.name) continue;
    const reading = await readStoredDesign(design);
    if (reading.ok) states.push(stateOf(design.id, reading.topology));
  }
  const isSource = (state: Known): boolean =>
    source !== undefined &&
    holdSameDesign(serialiseForStorage(state.topology), serialiseForStorage(source));
  return (
    states.find(({ isEqual }) => isEqual) ??
    states.find(
      (state) =>
        hasContent(state.topology) && (isSameDesign(state.topology, given) || isSource(state)),
    )
  );
}
