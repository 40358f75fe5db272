import { expect, it } from 'vitest';
import { runCommandLine } from './run.ts';

it('says how many arguments a command takes', async () => {
  let told = '';
  const status = await runCommandLine(['compare', 'a', 'b', 'c', 'd', 'e', 'f'], {
    readStandardInput: async () => new Uint8Array(),
    print: () => undefined,
    log: (text) => {
      told += text;
    },
  });
  expect([status, told]).toEqual([2, expect.stringContaining('at most 4 arguments')]);
});
