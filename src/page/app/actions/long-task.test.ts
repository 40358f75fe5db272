import { expect, it } from 'vitest';
import { createSessionStore } from '../../store/session-store.ts';
import { runTaskWithProgress } from './long-task.ts';

it('a task shows its progress, and the next one cancels it', async () => {
  const session = createSessionStore();
  const ended = (signal: AbortSignal) =>
    new Promise<void>((resolve) => signal.addEventListener('abort', () => resolve()));
  const first = runTaskWithProgress(session, { en: 'First' }, async (signal, onProgress) => {
    onProgress(0.5);
    await ended(signal);
  });
  expect(session.getState().task).toMatchObject({ text: { en: 'First' }, share: 0.5 });

  const second = runTaskWithProgress(session, { en: 'Second' }, ended);
  await first;
  expect(session.getState().task).toMatchObject({ text: { en: 'Second' }, share: null });
  session.getState().task?.stop();
  await second;
  expect(session.getState().task).toBeNull();
});
