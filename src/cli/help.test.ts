import { expect, it } from 'vitest';
import { runCommandLine } from './run.ts';

async function help(...args: string[]): Promise<string> {
  const printed: string[] = [];
  const environment = {
    readStandardInput: () => Promise.resolve(new Uint8Array()),
    print: (text: string) => void printed.push(text),
    log: (text: string) => void printed.push(text),
  };
  expect(await runCommandLine([...args, '--help'], environment)).toBe(0);
  return printed.join('');
}

const commands = (await help()).match(/(?<=^ {2})[a-z]+(?= )/gm) ?? [];

it('lists each command in one line', async () => {
  expect(commands).toHaveLength(19);
  for (const line of (await help()).split('\n')) expect(line.length).toBeLessThanOrEqual(100);
});

it.each(commands)('%s explains each of its options', async (name) => {
  const text = await help(name);
  const [usage = ''] = text.split('\n');
  const listed = [...text.matchAll(/^ {2}(?:-\w, )?(--[a-z-]+)(.*)$/gm)];
  // Two spaces or more separate an option from its meaning.
  for (const [line] of listed) expect(line.trim()).toMatch(/ {2,}\S/);
  const options = listed.map(([, option]) => option);
  expect(options).toEqual(expect.arrayContaining(usage.match(/--[a-z-]+/g) ?? []));
  expect(options).toContain('--language');
});
