import { blankTopology } from '../../../design/model/blank-topology.ts';
import { serialiseForStorage } from '../../../design/persistence/own-text.ts';
import {
  hasUndoOrRedo,
  type DocumentState,
  type DocumentStore,
} from '../../store/document-store.ts';
import type { DesignStorage } from './design-storage.ts';
import { newId } from './new-id.ts';
import { isStorageFull } from './storage-fault.ts';
import { readStoredDesign, storedTextOf, type StoredDesign } from './stored-design.ts';

export type SaveState = 'saved' | 'saving' | 'failed';

/** Shortest time in milliseconds between two writes. */
export const autosaveDelay = 250;

/**
 * Milliseconds between save attempts while the storage is full. No event reports that space was
 * freed.
 */
export const retryDelay = 5000;

export interface AutosaveEvents {
  readonly onState: (state: SaveState, error?: unknown) => void;
  /** Another tab changed the open design. The new state is shown. */
  readonly onFollowed: () => void;
  /**
   * Another tab deleted the open design, permanently or into the trash. It stays open, and the next
   * edit saves it again.
   */
  readonly onRemoved: (forGood: boolean) => void;
  /**
   * Another tab changed the design while it was edited here. The other tab's state keeps the id.
   * The edits made here continue as a copy with a new id. Called once that copy is saved.
   */
  readonly onParted: (theirs: StoredDesign) => void;
  /** The last edits of a design could not be saved, and another design is open by now. */
  readonly onLeftUnsaved: (design: StoredDesign, error: unknown) => void;
}

export interface Autosave {
  readonly flush: () => Promise<void>;
  /**
   * Whether closing the page now would lose edits of the open design: saving failed, or it has not
   * finished and the closing page could not finish it.
   */
  readonly losesEdits: () => boolean;
  readonly dispose: () => void;
}

const blankText = serialiseForStorage(blankTopology());

/** The text that the storage holds for a design that was just opened. Empty for a new design. */
function storedTexts({ topology }: DocumentState): Set<string> {
  const text = storedTextOf(topology);
  return new Set(text === undefined ? [] : [text]);
}

/**
 * Saves the design at once after an edit, and then at most every {@link autosaveDelay}. What is left
 * is saved when the page is hidden or closed, but some browsers end a closing page before it runs.
 * Changes that another tab saved are never overwritten. Without unsaved edits here, they are shown.
 * Otherwise the edits made here are saved as a copy.
 */
export function startAutosave(
  documentStore: DocumentStore,
  storage: DesignStorage,
  { onState, onFollowed, onRemoved, onParted, onLeftUnsaved }: AutosaveEvents,
  now: () => number = Date.now,
): Autosave {
  let timer: ReturnType<typeof setTimeout> | undefined;
  let retry: ReturnType<typeof setTimeout> | undefined;
  let writing: Promise<void> = Promise.resolve();
  let newest = 0;
  /** When the last write began, by `performance.now()`. */
  let written = -Infinity;
  let inFlight = 0;
  let following = false;
  /** Whether the last write of the open design failed. */
  let failed = false;
  /** Whether the open design was changed here since it was opened, saved or taken from another tab. */
  let isChanged = false;
  /** The other tab's design, while the copy that resolves the conflict is not saved yet. */
  let parted: StoredDesign | undefined;
  /** Whether a design that is no longer open waits for the storage to work again. */
  let hasLeftUnsaved = false;
  // Texts of the open design that this page has read or written. Any other text in the storage
  // comes from another tab.
  let known = storedTexts(documentStore.getState());
  /** The `known` texts of the designs that went on as a copy. */
  const copied = new WeakSet<ReadonlySet<string>>();

  const recordOf = ({ topology, designId }: DocumentState): StoredDesign => ({
    id: designId,
    name: topology.metadata.name,
    savedAt: now(),
    text: serialiseForStorage(topology),
  });
  /** Whether to skip saving: the design is read-only, or blank and never edited. */
  const isUntouched = (state: DocumentState, { text }: StoredDesign): boolean =>
    state.readOnly || (text === blankText && !hasUndoOrRedo(state));
  const isSaving = (): boolean => timer !== undefined || inFlight > 0;
  const stopTimer = (): void => {
    clearTimeout(timer);
    clearTimeout(retry);
    timer = undefined;
  };
  // Saves `state`. It does not wait for earlier writes, because the storage keeps their order.
  const write = async (state: DocumentState): Promise<void> => {
    stopTimer();
    written = performance.now();
    const mine = recordOf(state);
    if (isUntouched(state, mine)) {
      isChanged = false;
      onState('saved');
      return;
    }
    newest += 1;
    const turn = newest;
    const texts = known;
    const expected = new Set(texts);
    texts.add(mine.text);
    inFlight += 1;
    const result = await storage.save(mine, expected).then(
      (theirs) => ({ theirs }),
      (error: unknown) => ({ error }),
    );
    inFlight -= 1;
    const isSaved = 'theirs' in result && result.theirs === undefined;
    if (isSaved) recoverLeftDesigns();
    if (documentStore.getState().designId !== state.designId) {
      // After a conflict, the open copy has these edits.
      if (!isSaved && hasUndoOrRedo(state) && !copied.has(texts))
        await saveLeftDesign(mine, expected);
    } else if ('error' in result) {
      failed = true;
      onState('failed', result.error);
      if (turn === newest && isStorageFull(result.error)) {
        retry = setTimeout(() => void (writing = write(documentStore.getState())), retryDelay);
      }
    } else if (result.theirs !== undefined) await saveAsCopy(result.theirs);
    else if (turn === newest) {
      failed = false;
      isChanged = timer !== undefined;
      if (!isChanged) known = new Set([mine.text]);
      onState(isChanged ? 'saving' : 'saved');
      if (parted !== undefined) onParted(parted);
      parted = undefined;
    }
  };
  /** Saves the open design under a new id, because another tab changed the stored one. */
  const saveAsCopy = (theirs: StoredDesign): Promise<void> => {
    copied.add(known);
    known = new Set();
    parted = theirs;
    following = true;
    documentStore.getState().moveTo(newId());
    following = false;
    return write(documentStore.getState());
  };
  const saveLeftDesign = (design: StoredDesign, over: ReadonlySet<string>): Promise<void> =>
    storage.saveLater(design, over).catch((error: unknown) => {
      hasLeftUnsaved = true;
      onLeftUnsaved(design, error);
    });
  const recoverLeftDesigns = (): void => {
    if (!hasLeftUnsaved) return;
    hasLeftUnsaved = false;
    storage.recover().catch(() => (hasLeftUnsaved = true));
  };
  const flush = (): Promise<void> => {
    if (timer !== undefined) writing = write(documentStore.getState());
    return writing;
  };
  const followOtherTab = async (id: string): Promise<void> => {
    const isOpen = (): boolean => documentStore.getState().designId === id;
    const isIdle = (): boolean => isOpen() && !isSaving() && !isChanged;
    // The storage works for the other tab, so try again. That save detects the conflict.
    if (isOpen() && !isSaving() && isChanged) writing = write(documentStore.getState());
    if (!isIdle()) return;
    const theirs = await storage.load(id);
    // Stop if the user has edited in the meantime. The next save detects the conflict.
    if (!isIdle()) return;
    // A design that was never saved cannot have been deleted.
    if (theirs === undefined ? known.size > 0 : theirs.trashedAt !== undefined) {
      onRemoved(theirs === undefined);
      return;
    }
    if (theirs === undefined || known.has(theirs.text)) return;
    const reading = await readStoredDesign(theirs);
    if (!reading.ok || !isIdle()) return;
    known = new Set([theirs.text]);
    following = true;
    documentStore.getState().follow(reading.topology);
    following = false;
    onFollowed();
  };
  const stopListening = storage.onChange((id) => void followOtherTab(id).catch(() => undefined));
  const unsubscribe = documentStore.subscribe((state, previous) => {
    if (following) return;
    if (state.topology === previous.topology && state.designId === previous.designId) return;
    if (state.designId !== previous.designId) {
      // Save the last edits of the previous design before the timer applies to the new one.
      if (timer !== undefined) void write(previous);
      known = storedTexts(state);
      failed = false;
      parted = undefined;
    }
    isChanged = state.designId === previous.designId;
    // The state stays `failed` until a write succeeds, so that leaving the design still asks.
    if (!failed) onState('saving');
    // Do not restart a running timer: continuous editing would postpone the save forever.
    const pause = Math.max(0, written + autosaveDelay - performance.now());
    timer ??= setTimeout(() => void flush(), pause);
  });
  const onHide = (): void => void flush();
  // Saves on `pagehide` with `saveAtOnce`, because a closing page cannot wait for IndexedDB.
  const onLeave = (): void => {
    // Blur the focused field, because some fields commit their text only on blur.
    if (document.activeElement instanceof HTMLElement) document.activeElement.blur();
    if (!isSaving() && !isChanged) return;
    stopTimer();
    const state = documentStore.getState();
    const mine = recordOf(state);
    if (isUntouched(state, mine)) return;
    storage.saveAtOnce(mine, known).catch(() => undefined);
    // The Back button can restore this page, which must then recognise the text as its own.
    known.add(mine.text);
  };
  addEventListener('pagehide', onLeave);
  document.addEventListener('visibilitychange', onHide);
  const losesEdits = (): boolean => {
    const state = documentStore.getState();
    if (!hasUndoOrRedo(state)) return false;
    return failed || (isSaving() && !storage.canSaveAtOnce(recordOf(state), known));
  };
  return {
    flush,
    losesEdits,
    dispose() {
      unsubscribe();
      stopListening();
      stopTimer();
      removeEventListener('pagehide', onLeave);
      document.removeEventListener('visibilitychange', onHide);
    },
  };
}
