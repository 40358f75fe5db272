import { describe, expect, it } from 'vitest';
import { createLatestOnlyRunner } from './newest-only.ts';

/** Creates a `NewestOnly` whose computations the test resolves or rejects by hand. */
function createHarness() {
  const started: string[] = [];
  const told: string[] = [];
  const ends = new Map<string, { resolve: (text: string) => void; reject: (e: Error) => void }>();
  const work = createLatestOnlyRunner<string, string>(
    (input) => {
      started.push(input);
      return new Promise((resolve, reject) => ends.set(input, { resolve, reject }));
    },
    {
      onResult: (result) => told.push(result),
      onError: (error) => told.push(String(error)),
    },
  );
  const end = async (input: string, error?: string): Promise<void> => {
    if (error === undefined) ends.get(input)?.resolve(`${input} done`);
    else ends.get(input)?.reject(new Error(error));
    await new Promise((resolve) => setTimeout(resolve));
  };
  return { work, started, told, end };
}

describe('createLatestOnlyRunner', () => {
  it('skips outdated requests and drops outdated results', async () => {
    const { work, started, told, end } = createHarness();
    for (const input of ['a', 'b', 'c']) work.ask(input);
    expect(started).toEqual(['a']);
    await end('a');
    expect(started).toEqual(['a', 'c']);
    await end('c');
    expect(told).toEqual(['c done']);
  });

  it('continues after a failure, and reports it only if it is the latest', async () => {
    const { work, told, end } = createHarness();
    work.ask('a');
    work.ask('b');
    await end('a', 'too old to matter');
    await end('b', 'broken');
    work.ask('c');
    await end('c');
    expect(told).toEqual(['Error: broken', 'c done']);
  });

  it('reports nothing after cancelling', async () => {
    const { work, started, told, end } = createHarness();
    work.ask('a');
    work.ask('b');
    work.cancel();
    await end('a');
    expect(started).toEqual(['a']);
    expect(told).toEqual([]);
  });
});
