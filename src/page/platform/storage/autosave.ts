import { blankTopology } from '../../../design/model/blank-topology.ts';
import { serialiseForStorage } from '../../../design/persistence/own-text.ts';
import type { DocumentState, DocumentStore } from '../../store/document-store.ts';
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
   * The edits made here continue as a copy with a new id.
   */
  readonly onParted: (theirs: StoredDesign) => void;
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
 * is saved when the page is hidden or closed, but some browsers end a closing page before it runs. Changes that another tab saved are never overwritten. Without unsaved edits
 * here, they are shown. Otherwise the edits made here are saved as a copy.
 */
export function startAutosave(
  documentStore: DocumentStore,
  storage: DesignStorage,
  { onState, onFollowed, onRemoved, onParted }: AutosaveEvents,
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
  let failed = false;
  // Texts of the open design that this page has read or written. Any other text in the storage
  // comes from another tab.
  let known = storedTexts(documentStore.getState());

  const recordOf = ({ topology, designId }: DocumentState): StoredDesign => ({
    id: designId,
    name: topology.metadata.name,
    savedAt: now(),
    text: serialiseForStorage(topology),
  });
  /** Whether to skip saving: the design is read-only, or blank and never edited. */
  const isUntouched = ({ history, readOnly }: DocumentState, { text }: StoredDesign): boolean =>
    readOnly || (text === blankText && history.past.length + history.future.length === 0);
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
      onState('saved');
      return;
    }
    newest += 1;
    const turn = newest;
    const texts = known;
    const expected = new Set(texts);
    texts.add(mine.text);
    inFlight += 1;
    let theirs: StoredDesign | undefined;
    try {
      theirs = await storage.save(mine, expected);
      if (turn === newest) failed = false;
      if (theirs === undefined && timer === undefined && turn === newest) {
        if (known === texts) known = new Set([mine.text]);
        onState('saved');
      }
    } catch (error) {
      failed = documentStore.getState().designId === state.designId;
      onState('failed', error);
      if (failed && turn === newest && isStorageFull(error)) {
        retry = setTimeout(() => void (writing = write(documentStore.getState())), retryDelay);
      }
    } finally {
      inFlight -= 1;
    }
    if (theirs !== undefined && known === texts) await saveAsCopy(theirs);
  };
  /** Saves the open design under a new id, because another tab changed the stored one. */
  const saveAsCopy = async (theirs: StoredDesign): Promise<void> => {
    stopTimer();
    known = new Set();
    following = true;
    documentStore.getState().moveTo(newId());
    following = false;
    await write(documentStore.getState());
    onParted(theirs);
  };
  const flush = (): Promise<void> => {
    if (timer !== undefined) writing = write(documentStore.getState());
    return writing;
  };
  const followOtherTab = async (id: string): Promise<void> => {
    const isIdle = (): boolean =>
      documentStore.getState().designId === id && timer === undefined && inFlight === 0;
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
    }
    onState('saving');
    // Do not restart a running timer: continuous editing would postpone the save forever.
    const pause = Math.max(0, written + autosaveDelay - performance.now());
    timer ??= setTimeout(() => void flush(), pause);
  });
  const onHide = (): void => void flush();
  // Saves on `pagehide` with `saveAtOnce`, because a closing page cannot wait for IndexedDB.
  const onLeave = (): void => {
    // Blur the focused field, because some fields commit their text only on blur.
    if (document.activeElement instanceof HTMLElement) document.activeElement.blur();
    if (timer === undefined && inFlight === 0) return;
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
    if (state.history.past.length === 0) return false;
    const isSaving = timer !== undefined || inFlight > 0;
    return failed || (isSaving && !storage.canSaveAtOnce(recordOf(state), known));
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
