import type { Localized } from '../../../design/model/message.ts';
import type { LongTask, SessionStore } from '../../store/session-store.ts';

/**
 * Runs a computation that can take long. `TaskProgress` shows its progress, with a button to cancel it.
 * The next one with the same `text` cancels it too. Another one only takes its place on the screen.
 * @param run receives a function that takes the finished share from 0 to 1
 */
export async function runTaskWithProgress(
  session: SessionStore,
  text: Localized,
  run: (signal: AbortSignal, onProgress: (share: number) => void) => Promise<void>,
): Promise<void> {
  const { task: last, set } = session.getState();
  if (last?.text === text) last.stop();
  const controller = new AbortController();
  let task: LongTask = { text, share: null, stop: () => controller.abort() };
  const updateTaskIfCurrent = (next: LongTask | null): void => {
    if ((session.getState().task ?? task) === task) set({ task: next });
  };
  set({ task });
  try {
    await run(controller.signal, (share) => {
      const next = { ...task, share };
      updateTaskIfCurrent(next);
      task = next;
    });
  } finally {
    updateTaskIfCurrent(null);
  }
}
