import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll } from 'vitest';
import type { CliEnvironment } from '../command.ts';
import { runCommandLine } from '../run.ts';

/** Runs a command line in this process. Quotes keep words together, as in a shell. */
export async function runCli(line: string, more: Partial<CliEnvironment> = {}) {
  const words = Array.from(line.matchAll(/"([^"]*)"|\S+/g), ([word, quoted]) => quoted ?? word);
  let [out, err] = ['', ''];
  const status = await runCommandLine(words, {
    readStandardInput: () => Promise.resolve(new Uint8Array()),
    print: (text) => void (out += text),
    log: (text) => void (err += `${text}\n`),
    ...more,
  });
  return { status, out, err };
}

/** Lets the tests of a file run in an empty folder. */
export function workInEmptyFolder(): void {
  const before = process.cwd();
  const folder = mkdtempSync(path.join(tmpdir(), 'quorate-cli-'));
  beforeAll(() => process.chdir(folder));
  afterAll(() => {
    process.chdir(before);
    rmSync(folder, { recursive: true });
  });
}
