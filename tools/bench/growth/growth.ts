/**
 * Measures the processor time of each command at 200 and 2,000 hosts, start-up included.
 * `node dist-bench/growth.js [TEXT]` prints a table of the cases whose name contains TEXT.
 */
import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { processorTimeOf } from '../processor-time.ts';
import { growthCases } from './cases.ts';
import { inputFiles } from './inputs.ts';

const mostGrowth = 6;
const [only = ''] = process.argv.slice(2);
const cases = growthCases.filter(({ name }) => name === 'check' || name.includes(only));

function secondsAt(size: number): number[] {
  const folder = mkdtempDisposableSync(path.join(tmpdir(), 'growth-'));
  try {
    for (const [name, text] of Object.entries(inputFiles(size)))
      writeFileSync(path.join(folder.path, name), text);
    return cases.map(({ words }) => processorTimeOf(words, { cwd: folder.path }) / 1000);
  } finally {
    folder.remove();
  }
}

const [small, large] = [secondsAt(200), secondsAt(2000)];
const ratio = (value: number, most: number): string =>
  value > most ? `${value.toFixed(1)} (over ${most})` : value.toFixed(1);
const rows = cases.map(({ name, target }, at) => [
  name,
  small[at]!.toFixed(2),
  large[at]!.toFixed(2),
  ratio(large[at]! / small[at]!, mostGrowth),
  ratio(large[at]! / large[0]!, target),
]);
const head = ['Command', '200 hosts (s)', '2,000 hosts (s)', 'Growth', '÷ check'];
for (const row of [head, ['---', '--:', '--:', '--:', '--:'], ...rows])
  process.stdout.write(`| ${row.join(' | ')} |\n`);
