import { hasContent } from '../../design/model/has-content.ts';
import {
  localizedTexts,
  message,
  renderMessage,
  type Language,
  type Message,
} from '../../design/model/message.ts';
import type { Topology } from '../../design/model/topology.ts';
import { startAutosave, type Autosave, type AutosaveEvents } from '../platform/storage/autosave.ts';
import {
  openDesignStorage,
  requestPersistenceQuietly,
  type DesignStorage,
} from '../platform/storage/design-storage.ts';
import { newId } from '../platform/storage/new-id.ts';
import { storageErrorMessage } from '../platform/storage/storage-fault.ts';
import type { StoredDesign } from '../platform/storage/stored-design.ts';
import { tabDesignStorage } from '../platform/storage/text-storage.ts';
import type { VersionStorage } from '../platform/storage/version-storage.ts';
import { askBeforeClosing } from './saving/ask-before-closing.ts';
import { diskAccess } from './saving/disk-access.ts';
import type { Disk } from './saving/disk-sync.ts';
import { loadInitialDesign } from './opening/load-initial-design.ts';
import { watchShareLinks } from './opening/watch-share-links.ts';
import { persistUndoHistory } from './saving/persist-undo-history.ts';
import { saveImportsAsVersions } from './saving/save-imports.ts';
import { endAcceptancesAfterEdits } from './watchers/end-acceptances.ts';
import { keepSelectionValid } from './watchers/keep-selection-valid.ts';
import { keepSimulationValid } from './watchers/keep-simulation-valid.ts';
import { openAsNew } from './opening/open-design.ts';
import { loadSimulatorOnDemand } from './loading/load-simulator-on-demand.ts';
import { isNarrow } from '../platform/react/narrow.ts';
import type { Origin, Workspace } from '../platform/react/workspace.tsx';
import { createDocumentStore, type DocumentStore } from '../store/document-store.ts';
import type { PreferencesStore } from '../store/preferences-store.ts';
import { createSessionStore } from '../store/session-store.ts';
import { downloadEvent } from '../platform/browser/files.ts';
import { announce } from '../ui/announce.ts';
import { mayLeaveDesign } from '../platform/storage/may-leave-design.ts';

const texts = localizedTexts({
  download: 'Downloading {name}.',
  followed:
    'This design was changed in another tab, and the new version is shown here too. You can undo this.',
  removed: 'This design was deleted in another tab. Edit it here to restore it.',
  parted:
    '“{name}” was changed in two tabs at the same time. Both versions are saved. Click the design’s name to find the other one.',
  saveFailed:
    'Your latest edits could not be saved in this browser ({error}). Save to a file (Ctrl/Cmd+S).',
  leftUnsaved:
    'Your latest edits to “{name}” could not be saved in this browser ({error}). Once saving works again, open that design and check them.',
});

export interface Started {
  readonly workspace: Workspace;
  readonly storage: DesignStorage;
  readonly disk: Disk | null;
  /** Saves pending edits. Resolves to false if the browser does not store them. */
  readonly saveNow: () => Promise<boolean>;
}

/** Opens the first design, creates the stores and starts saving. */
export async function startWorkspace(
  preferences: PreferencesStore,
  versions: VersionStorage,
  language: () => Language,
): Promise<Started> {
  const session = createSessionStore();
  // Start with no panel on a narrow page, where it would cover half of the canvas.
  if (isNarrow()) session.getState().set({ panel: null });
  const storage = openDesignStorage(({ name }) =>
    session.getState().notify('warning', message(texts.parted, { name })),
  );
  const { id, topology, stored } = await loadInitialDesign(
    storage,
    session,
    tabDesignStorage.read(),
  );
  const document = createDocumentStore(id, topology);
  const disk = diskAccess({ document, session, designs: storage, versions, language });
  const openDesign: Workspace['openDesign'] = (next, origin = {}) => {
    const { name, handle } = origin;
    const show = (): void => openAsNew(document, session, newId(), next);
    if (name !== undefined) void receive(next, { ...origin, name });
    else if (!mayLeaveDesign(document, session)) return;
    else if (handle === undefined || disk === null) show();
    else void disk.open(handle, show);
  };
  const receive = async (next: Topology, origin: Origin & { name: Message }): Promise<void> => {
    const { handle } = origin;
    // If a design is already saved to this file, reopen it instead of matching by name. The name
    // may have been changed in the file.
    if (handle !== undefined && (await disk?.knows(handle))) return openDesign(next, { handle });
    await (
      await import('./opening/receive-design.ts')
    ).receiveDesign(workspace, storage, next, origin);
  };
  const workspace: Workspace = { document, session, preferences, openDesign };
  rememberDesignOfTab(document);
  const { flush, losesEdits } = setUpAutosave(workspace, storage, stored);
  askBeforeClosing(workspace, losesEdits);
  addEventListener(downloadEvent, (event) => {
    const name = (event as CustomEvent<string>).detail;
    announce(renderMessage(message(texts.download, { name }), language()));
  });
  const saveNow = async (): Promise<boolean> => {
    await flush();
    return session.getState().saveState !== 'failed';
  };
  persistUndoHistory(document);
  saveImportsAsVersions(session, versions);
  endAcceptancesAfterEdits(workspace);
  keepSelectionValid(workspace);
  keepSimulationValid(workspace);
  loadSimulatorOnDemand(session);
  await watchShareLinks(workspace, storage);
  return { workspace, storage, disk, saveNow };
}

/**
 * Remembers the open design of this tab, so that a reload restores it even if other tabs edit
 * others.
 */
function rememberDesignOfTab(document: DocumentStore): void {
  const remember = (): void => tabDesignStorage.write(document.getState().designId);
  remember();
  document.subscribe((state, previous) => {
    if (state.designId !== previous.designId) remember();
  });
}

/**
 * Starts autosave, and reports its state, errors and conflicts to the user.
 * @param stored whether the storage could be read. If not, the user was already told.
 */
function setUpAutosave(
  { document, session }: Workspace,
  storage: DesignStorage,
  stored: boolean,
): Autosave {
  let asked = false;
  let complained = !stored;
  if (!stored) session.getState().set({ saveState: 'failed' });
  let followed = false;
  const onState: AutosaveEvents['onState'] = (saveState, error) => {
    session.getState().set({ saveState });
    if (saveState === 'saved') {
      complained = false;
      session.getState().set({ saveFailure: null });
    }
    // Request persistent storage only after content was saved, because browsers then grant it more
    // often.
    if (saveState === 'saved' && !asked && hasContent(document.getState().topology)) {
      asked = true;
      void requestPersistenceQuietly();
    }
    if (saveState === 'failed' && !complained) {
      complained = true;
      const saveFailure = message(texts.saveFailed, { error: storageErrorMessage(error) });
      session.getState().set({ saveFailure });
    }
  };
  const onFollowed = (): void => {
    const { set, leave, notify } = session.getState();
    leave('preview');
    set({ renaming: null });
    if (!followed) notify('info', message(texts.followed));
    followed = true;
  };
  const onRemoved = (forGood: boolean): void => {
    session.getState().notify('warning', message(texts.removed));
    if (forGood) session.getState().set({ saveState: 'failed' });
  };
  const onParted = ({ id }: StoredDesign): void =>
    session.getState().set({ conflictOriginal: id, dialog: { id: 'parted' } });
  const onLeftUnsaved: AutosaveEvents['onLeftUnsaved'] = ({ name }, error) =>
    session
      .getState()
      .notify('error', message(texts.leftUnsaved, { name, error: storageErrorMessage(error) }));
  const events = { onState, onFollowed, onRemoved, onParted, onLeftUnsaved };
  return startAutosave(document, storage, events);
}
