import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { runCommandLine } from '../../src/cli/run.ts';
import { runCli, workInEmptyFolder } from '../../src/cli/testing/run-here.ts';
import { releasedLines, resultOfLine, writeReleasedInputs } from './released-lines.ts';

/** Written by tools/record-release.mjs, from the built releases. Never edit them by hand. */
const folder = path.join(import.meta.dirname, 'released-results');
const releases = readdirSync(folder).map((file) => ({
  version: path.basename(file, '.json'),
  results: JSON.parse(readFileSync(path.join(folder, file), 'utf8')) as Record<string, unknown>,
}));

/** Results that are no promise: the release had a fault there, or lacked the command. */
const notPromised: Readonly<Record<string, readonly string[]>> = {
  '0.2.0': ['collect'],
  '0.3.0': [
    'import .env haproxy.cfg keepalived.conf -o env.json',
    'diff old.json bundle --format json',
  ],
};

workInEmptyFolder();
beforeAll(writeReleasedInputs);

it.each(Object.keys(releasedLines))('quorate %s gives the released result', async (line) => {
  let out = '';
  // Without `today`, no rule finds that a version has lost its support since the recording.
  const status = await runCommandLine(line.split(' '), {
    readStandardInput: async () => new Uint8Array(),
    print: (text) => (out += text),
    log: () => {},
  });
  const promising = releases.filter(({ version }) => !notPromised[version]?.includes(line));
  expect(promising).not.toEqual([]);
  for (const { version, results } of promising) {
    expect({ version, result: resultOfLine(line, status, out) }).toEqual({
      version,
      result: results[line],
    });
  }
});

it('has a line for every command', async () => {
  const commands = (await runCli('--help')).out.match(/(?<=^ {2})[a-z]+(?= {2})/gm) ?? [];
  const covered = new Set(Object.keys(releasedLines).map((line) => line.split(' ')[0]));
  expect(commands.length).toBeGreaterThan(15);
  expect(commands.filter((each) => !covered.has(each))).toEqual([]);
});
