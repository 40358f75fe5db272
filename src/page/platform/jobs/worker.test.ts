import { afterEach, expect, it, vi } from 'vitest';
import { topology } from '../../../testing/topology-builder.ts';

afterEach(() => {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

/** Starts the code of the worker in this thread. Returns its replies and a way to ask it. */
async function startWorkerInThread() {
  const replies: unknown[] = [];
  let listener: ((event: { data: unknown }) => void) | undefined;
  vi.stubGlobal('postMessage', (reply: unknown) => replies.push(reply));
  vi.stubGlobal('addEventListener', (_: string, added: typeof listener) => (listener = added));
  vi.resetModules();
  await import('./worker.ts');
  /**
   * Waits for `count` replies. The timeout is long, because loading a job can take seconds here.
   */
  const waitForReplies = (count: number) =>
    vi.waitFor(() => expect(replies).toHaveLength(count), { timeout: 300_000 });
  return { replies, settled: waitForReplies, ask: (data: unknown) => listener?.({ data }) };
}

const design = topology().zones(3).stacked(3).build();

it('answers with the result of a job, or with its error', async () => {
  const { replies, settled, ask } = await startWorkerInThread();
  // Freeze the clock, or the job would also report progress on a slow computer.
  vi.spyOn(performance, 'now').mockReturnValue(0);
  ask({ name: 'failures', input: design });
  await settled(1);
  expect(replies[0]).toMatchObject({ result: { rows: expect.any(Array) } });
  ask({ name: 'failures', input: null });
  await settled(2);
  expect(replies[1]).toMatchObject({ error: expect.stringContaining('TypeError') });
});

it('reports the progress of a long job, and stops it on request', async () => {
  const { replies, settled, ask } = await startWorkerInThread();
  // Every step takes a second.
  let now = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => (now += 1000));
  ask({ name: 'failures', input: design });
  // The worker has not started the first step yet.
  ask('stop');
  await settled(2);
  expect(replies).toEqual([{ progress: expect.any(Number) }, { result: undefined }]);
});
