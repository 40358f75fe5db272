import { expect, it } from 'vitest';
import { createSessionStore } from '../../store/session-store.ts';
import { runTaskWithProgress } from './long-task.ts';

const text = { en: 'Writing' };
const ended = (signal: AbortSignal) =>
  new Promise<void>((resolve) => signal.addEventListener('abort', () => resolve()));

it('a task shows its progress, and the next one of its kind cancels it', async () => {
  const session = createSessionStore();
  const first = runTaskWithProgress(session, text, async (signal, onProgress) => {
    onProgress(0.5);
    await ended(signal);
  });
  expect(session.getState().task).toMatchObject({ text, share: 0.5 });

  const second = runTaskWithProgress(session, text, ended);
  await first;
  expect(session.getState().task).toMatchObject({ text, share: null });
  session.getState().task?.stop();
  await second;
  expect(session.getState().task).toBeNull();
});

it('a task outlasts one of another kind, and then shows its progress again', async () => {
  const session = createSessionStore();
  const goOn = Promise.withResolvers<void>();
  const first = runTaskWithProgress(session, text, async (signal, onProgress) => {
    await goOn.promise;
    onProgress(signal.aborted ? 0 : 0.5);
    await ended(signal);
  });
  await runTaskWithProgress(session, { en: 'Other' }, () => Promise.resolve());
  goOn.resolve();
  await goOn.promise;
  expect(session.getState().task).toMatchObject({ text, share: 0.5 });
  session.getState().task?.stop();
  await first;
});
