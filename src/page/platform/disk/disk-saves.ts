import type { Command } from '../../../design/commands/command.ts';
import { sameValue } from '../../../design/model/utils/same-value.ts';
import { message, type Localized } from '../../../design/model/message.ts';
import type { Topology } from '../../../design/model/topology.ts';
import type { FileComparison, KeptFile } from '../../../design/persistence/file-comparison.ts';
import { readDocument, type ReadResult } from '../../../design/persistence/read-document.ts';
import { EarlierTexts } from '../../../design/working-copy/earlier-texts.ts';
import type { DocumentStore } from '../../store/document-store.ts';
import type { DiskState } from '../../store/session-store.ts';
import { compareInWorker, mergedWithFile } from './compare-file.ts';
import { diskErrorMessage } from './disk-error-message.ts';
import type { DiskFile, DiskFileStorage } from './disk-file-storage.ts';
import {
  isDomException,
  mayAccessFile,
  readHandle,
  writeHandle,
  type FileHandle,
  type FileText,
} from './file-handle.ts';
import { oneTabAtATime } from './one-tab.ts';

/** Longest time in milliseconds until an edit is written to its file. */
export const diskDelay = 1_000;

/**
 * Milliseconds for which a file changed by others must stay the same before its content counts.
 * Editors and git leave it empty, cut off or missing for a moment.
 */
export const steadyDelay = 300;

/** Milliseconds between polls of a file of `quorate open`, while the page is visible. */
const watchDelay = 500;

const unreadable: Localized = { en: 'Reason: {error}' };
const load: Localized = { en: 'Load {file}' };

export interface DiskEvents {
  /** Null: the open design is not saved in a file. */
  readonly onState: (state: DiskState | null) => void;
  readonly onError: (file: string, error: unknown) => void;
  /** Another program changed the file, and the design took over its content. */
  readonly onFollowed: (file: string, before: Topology) => void;
  /** Called before edited content, here or in the file, is replaced. */
  readonly onReplace: (file: string, topology: Topology) => Promise<void>;
  /**
   * Waits until the browser has stored the open design. False if another tab has stored a newer
   * state, which this one is about to show.
   */
  readonly isStored: () => Promise<boolean>;
}

export interface DiskSaves {
  /**
   * Saves the open design in this file from now on.
   * @param text what the design was read from. By default, the design replaces the file.
   */
  saveTo(handle: FileHandle, text?: string): Promise<void>;
  /**
   * Saves at once, and asks the user for permission if necessary. Returns false if the design has
   * no file. Call it in the handler of a click or key.
   */
  save(): Promise<boolean>;
  /** Saves the edits that waited for a permission. */
  resume(): Promise<void>;
  /** Resolves a conflict: keeps the design (`mine`) or the content of the file (`theirs`). */
  resolveConflict(choice: 'mine' | 'theirs'): Promise<ReadResult | undefined>;
  dispose(): void;
}

/** What this tab knows about the file of the open design. */
interface Memory {
  /** The text of the file and the design that it contained, when both were last the same. */
  synced?: { readonly text: string; readonly topology: Topology };
  /** The externally written text, or the read error, found by the last poll of the file. */
  seen?: string | undefined;
  /** The design for which {@link seen} was already reported as a problem. */
  reported?: Topology | undefined;
  /** The text of the file and the design, when the design could last not be written into it. */
  refused?: { readonly text: string; readonly topology: Topology };
  readonly earlier: EarlierTexts;
}

/**
 * Saves the open design to its file, if it has one, at most {@link diskDelay} after an edit. Writes
 * run one at a time and keep the format of the file (JSON or YAML). Changes by other programs are
 * never overwritten. They are shown, unless they contradict edits here. Then the user is asked. A
 * file that cannot be read changes nothing, and is read again until it can.
 */
export function startDiskSaves(
  documentStore: DocumentStore,
  storage: DiskFileStorage,
  events: DiskEvents,
  compare: (file: KeptFile) => Promise<FileComparison> = compareInWorker,
): DiskSaves {
  const { onError, onFollowed, onReplace, isStored } = events;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let running: Promise<void> | undefined;
  let again = false;
  let current: DiskFile | undefined;
  let told: DiskState | null = null;
  let memory: Memory = { earlier: new EarlierTexts() };

  const onState = (state: DiskState | null): void => events.onState((told = state));
  const storeFileRecord = async (file: DiskFile): Promise<void> => {
    current = file;
    // Without browser storage, the file is remembered only until the page closes.
    await storage.save(file).catch(() => undefined);
  };
  const fileOf = async (designId: string): Promise<DiskFile | undefined> => {
    const known = current?.designId === designId ? current : undefined;
    // Prefer the stored record to `current`, because another tab may have written the file since.
    return (await storage.load(designId).catch(() => undefined)) ?? known;
  };
  const write = async (file: DiskFile, { text, tag }: FileText, next: string): Promise<void> => {
    // Remember both texts: after a crash, the file can contain either.
    await storeFileRecord({ ...file, texts: [text, next] });
    try {
      await writeHandle(file.handle, next, tag);
    } catch (error) {
      // After a network error, keep both texts, because the write may have succeeded.
      if (!isDomException(error, 'NetworkError')) await storeFileRecord({ ...file, texts: [text] });
      throw error;
    }
    await storeFileRecord({ ...file, texts: [next] });
  };
  /**
   * Loads the file's content into the design. Waits for autosave before remembering the text, or
   * another tab would mistake its own stale design for an edit.
   */
  const loadFromFile = async (file: DiskFile, text: string, topology: Topology): Promise<void> => {
    documentStore
      .getState()
      .dispatch(loadFileCommand(file.handle.name, topology), { isLoad: true });
    await isStored();
    await storeFileRecord({ ...file, texts: [text] });
  };

  const sync = async (designId: string): Promise<void> => {
    const own = memory;
    const isOtherDesign = (): boolean => documentStore.getState().designId !== designId;
    current = await fileOf(designId);
    if (isOtherDesign()) return;
    if (current === undefined) return onState(null);
    const file = current;
    const { handle } = file;
    const { name } = handle;
    if (!(await mayAccessFile(handle, 'read'))) return onState({ file: name, state: 'asks' });
    const found = await readHandle(handle).catch((error: unknown) => ({ text: undefined, error }));
    if (isOtherDesign()) return;
    const { topology } = documentStore.getState();
    const content = found.text ?? String(found.error);
    if (found.text !== undefined && file.texts.includes(found.text)) own.seen = undefined;
    else if (own.seen !== content) {
      own.seen = content;
      own.reported = undefined;
      return scheduleSync(steadyDelay);
    } else if (own.reported === topology) return scheduleSync(diskDelay);
    /**
     * Reports a problem and keeps polling. It stays until the file changes or the user resolves it.
     */
    const report = (problem: Pick<DiskState, 'state' | 'reason'>): void => {
      own.reported = topology;
      scheduleSync(diskDelay);
      onState({ file: name, ...problem });
    };
    if (found.text === undefined) {
      const problem = unreadableFileState(
        handle,
        found.error,
        own.synced !== undefined && own.synced.topology !== topology,
      );
      report(problem);
      if (problem.state === 'failed') onError(name, found.error);
      return;
    }
    const { text } = found;
    const markSynced = (saved: string): void => {
      if (own.synced?.text !== saved) own.earlier.add(topology, saved);
      own.synced = { text: saved, topology };
      const isLast = documentStore.getState().topology === topology;
      if (!isOtherDesign()) onState({ file: name, state: isLast ? 'saved' : 'saving' });
    };
    // Nothing changed, for example when the user only returned to this tab.
    if (own.synced?.topology === topology && own.synced.text === text) return markSynced(text);
    if (
      told?.state === 'refused' &&
      own.refused?.topology === topology &&
      own.refused.text === text
    )
      return scheduleSync(diskDelay);
    if (!(await isStored()) || documentStore.getState().topology !== topology) {
      return scheduleSync(steadyDelay);
    }
    const kept = { name, text, known: file.texts, topology };
    const standing = await compare(kept);
    if (isOtherDesign()) return;
    if (standing.kind === 'refused') own.refused = { text, topology };
    if (standing.kind === 'unreadable' || standing.kind === 'refused')
      return report({ state: standing.kind, reason: standing.message });
    if (standing.kind === 'same') {
      if (!sameValue(file.texts, [text])) await storeFileRecord({ ...file, texts: [text] });
      // Report an external change here too if another tab loaded it first and passed it on to this
      // one.
      const { synced } = own;
      const isNews = found.isByPage === false && synced !== undefined && synced.text !== text;
      if (isNews && !sameValue(synced.topology, topology)) onFollowed(name, synced.topology);
      return markSynced(text);
    }
    // The design was edited during the comparison, so compare again.
    const isEdited = documentStore.getState().topology !== topology;
    if (standing.kind === 'behind') {
      if (!(await mayAccessFile(handle, 'readwrite')))
        return onState({ file: name, state: 'asks' });
      onState({ file: name, state: 'saving' });
      const next = own.earlier.textFor(topology, standing.next);
      await write(file, found, next);
      return markSynced(next);
    }
    if (!isEdited) {
      const next = standing.kind === 'ahead' ? standing.topology : mergedWithFile(kept);
      if (next === undefined) return report({ state: 'changed' });
      delete own.synced;
      const followed = loadFromFile(file, text, next);
      if (standing.kind === 'ahead') {
        own.synced = { text, topology: documentStore.getState().topology };
        own.earlier.add(next, text);
      }
      // Show the comparison only for changes by other programs, not for each edit made in another
      // Quorate page.
      if (found.isByPage !== true && !sameValue(next, topology)) onFollowed(name, topology);
      await followed;
    }
    again = true;
  };
  const scheduleSync = (delay: number): void => {
    timer ??= setTimeout(() => void run(), delay);
  };
  const run = (): Promise<void> => {
    clearTimeout(timer);
    timer = undefined;
    again = true;
    running ??= (async () => {
      while (again) {
        again = false;
        const { designId } = documentStore.getState();
        try {
          await oneTabAtATime(designId, () => sync(designId));
        } catch (error) {
          // Retry silently if another writer came first or `quorate open` has stopped. The next
          // `sync` reports which.
          const isServed = current?.handle.kind === 'served';
          if (
            isServed &&
            (isDomException(error, 'InvalidModificationError') ||
              isDomException(error, 'NetworkError'))
          ) {
            scheduleSync(steadyDelay);
          } else {
            const file = current?.handle.name ?? '';
            onState({ file, state: 'failed' });
            onError(file, error);
          }
        }
      }
      running = undefined;
    })();
    return running;
  };

  const unsubscribe = documentStore.subscribe((state, previous) => {
    if (state.designId !== previous.designId) {
      memory = { earlier: new EarlierTexts() };
      onState(null);
      void run();
    } else if (state.topology !== previous.topology && current !== undefined) {
      if (told?.state === 'saved') onState({ ...told, state: 'saving' });
      scheduleSync(diskDelay);
    }
  });
  const syncNow = (): void => {
    if (current !== undefined) void run();
  };
  // Events that trigger a sync. On return, the file may have changed. On leaving, the last edits
  // must be saved.
  const moments = [
    [window, 'focus'],
    [window, 'blur'],
    [document, 'visibilitychange'],
  ] as const;
  for (const [target, moment] of moments) target.addEventListener(moment, syncNow);
  const watch = setInterval(() => {
    const isIdle = timer === undefined && running === undefined && told?.state !== 'failed';
    if (current?.handle.kind === 'served' && isIdle && !document.hidden) void run();
  }, watchDelay);
  void run();

  const applyConflictChoice = async (
    file: DiskFile,
    choice: 'mine' | 'theirs',
  ): Promise<ReadResult | undefined> => {
    const { name } = file.handle;
    const found = await readHandle(file.handle).catch((error: unknown) => {
      const isGone = file.handle.kind === 'served' && isDomException(error, 'NotFoundError');
      if (!isGone || choice === 'theirs') throw error;
      return undefined;
    });
    const { topology } = documentStore.getState();
    const result = found && readDocument(found.text, name);
    if (found === undefined || result?.ok !== true) {
      if (choice === 'theirs') return result;
      // Restore the last valid text, to keep the file's format and comments. The next `sync` writes
      // the edits into it.
      const whole = file.texts.findLast((text) => readDocument(text, name).ok);
      if (whole !== undefined) await writeHandle(file.handle, whole, found?.tag);
      await storeFileRecord({ ...file, texts: [whole ?? found?.text ?? ''] });
    } else if (choice === 'theirs') {
      await onReplace(name, topology);
      await loadFromFile(file, found.text, result.topology);
    } else {
      await onReplace(name, result.topology);
      await storeFileRecord({ ...file, texts: [found.text] });
    }
    delete memory.synced;
    return result;
  };

  return {
    async saveTo(handle, text) {
      const { designId } = documentStore.getState();
      const texts = [text ?? (await readHandle(handle)).text];
      await oneTabAtATime(designId, () => storeFileRecord({ designId, handle, texts }));
      memory = { earlier: new EarlierTexts() };
      await run();
    },
    async save() {
      // After a page load, the file may not have been looked up yet.
      if (current === undefined) await run();
      if (current === undefined) return false;
      await mayAccessFile(current.handle, 'readwrite', true);
      await run();
      return true;
    },
    resume: run,
    async resolveConflict(choice) {
      const { designId } = documentStore.getState();
      const result = await oneTabAtATime(designId, async () => {
        const file = await fileOf(designId);
        return file && applyConflictChoice(file, choice);
      });
      await run();
      return result;
    },
    dispose() {
      unsubscribe();
      clearTimeout(timer);
      clearInterval(watch);
      for (const [target, moment] of moments) target.removeEventListener(moment, syncNow);
    },
  };
}

function loadFileCommand(file: string, topology: Topology): Command {
  return { type: 'restore-version', label: message(load, { file }), topology };
}

/** The state of a file that cannot be read. */
function unreadableFileState(
  { kind }: FileHandle,
  error: unknown,
  hasEdits: boolean,
): Pick<DiskState, 'state' | 'reason'> {
  if (kind === 'served' && isDomException(error, 'NotFoundError')) return { state: 'gone' };
  if (kind === 'served' && isDomException(error, 'NetworkError')) return { state: 'closed' };
  if (hasEdits) return { state: 'failed' };
  return { state: 'unreadable', reason: message(unreadable, { error: diskErrorMessage(error) }) };
}
