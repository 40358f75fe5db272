// Records what a built release answers to the lines of e2e/cli/released-lines.ts:
// node tools/record-release.mjs RELEASE/dist-cli/quorate.js e2e/cli/released-results/VERSION.json
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { runnerImport } from 'vite';

const { module } = await runnerImport(
  path.join(import.meta.dirname, '../e2e/cli/released-lines.ts'),
);
const { releasedLines, resultOfLine, writeReleasedInputs } = module;
const [program = '', output = ''] = process.argv.slice(2).map((each) => path.resolve(each));
const folder = mkdtempSync(path.join(tmpdir(), 'quorate-release-'));
process.chdir(folder);
writeReleasedInputs();
const results = Object.keys(releasedLines).map((line) => {
  const words = [program, ...line.split(' ')];
  const { status, stdout } = spawnSync(process.execPath, words, { encoding: 'utf8' });
  return `${JSON.stringify(line)}: ${JSON.stringify(resultOfLine(line, status, stdout))}`;
});
writeFileSync(output, `{\n${results.join(',\n')}\n}\n`);
process.chdir(tmpdir());
rmSync(folder, { recursive: true });
