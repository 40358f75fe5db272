import { isSwitchStep } from '../../../advice/switches/choosers.ts';
import { loadUndoSteps, saveUndoSteps } from '../../platform/storage/history-storage.ts';
import { storedTextOf } from '../../platform/storage/stored-design.ts';
import type { DocumentState, DocumentStore } from '../../store/document-store.ts';

/** Pause after several edits before their steps are stored, in milliseconds. */
const pause = 1_000;

/**
 * Keeps the undo steps of each design, so that they are there when it is opened again. The first
 * step after a pause is stored at once, because a closing tab may store nothing. So is a switch to
 * another option, because the steps that are not stored become one.
 */
export function persistUndoHistory(document: DocumentStore): void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  let edited = -Infinity;
  const save = ({ designId, topology, history } = document.getState()): void => {
    if (timer === undefined) return;
    clearTimeout(timer);
    timer = undefined;
    // Ignore a storage error, which the header already shows as “Not saved”. Undo then works only
    // until the page closes.
    saveUndoSteps(designId, topology, history).catch(() => undefined);
  };
  const restore = async ({ designId, topology }: DocumentState): Promise<void> => {
    const text = storedTextOf(topology);
    const steps = text === undefined ? undefined : await loadUndoSteps(designId, text);
    if (steps !== undefined && document.getState().designId === designId) {
      document.getState().recall(topology, steps);
    }
  };
  document.subscribe((state, previous) => {
    if (state.designId !== previous.designId) {
      save(previous);
      restore(state).catch(() => undefined);
    } else if (state.topology !== previous.topology) {
      clearTimeout(timer);
      const isFirst = performance.now() - edited > pause;
      edited = performance.now();
      timer = setTimeout(save, isFirst ? 0 : pause);
      if (isSwitchStep(previous.topology, state.topology)) save();
    }
  });
  const saveOnLeave = (): void => save();
  globalThis.document.addEventListener('visibilitychange', saveOnLeave);
  addEventListener('pagehide', saveOnLeave);
  restore(document.getState()).catch(() => undefined);
}
