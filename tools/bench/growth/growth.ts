/**
 * Measures the processor time of each command at 200 and 2,000 hosts, start-up included.
 * `node dist-bench/growth.js [TEXT]` prints a table of the cases whose name contains TEXT.
 */
import { mkdirSync, mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { processorTimeOf } from '../processor-time.ts';
import { growthCases } from './cases.ts';
import { inputFiles } from './inputs.ts';

const mostGrowth = 6;
const [only = ''] = process.argv.slice(2);
const cases = growthCases.filter(({ name }) => name === 'check' || name.includes(only));

const ratio = (value: number, most: number): string =>
  value > most ? `${value.toFixed(1)} (over ${most})` : value.toFixed(1);
const printRow = (...cells: string[]) => process.stdout.write(`| ${cells.join(' | ')} |\n`);

const folder = mkdtempDisposableSync(path.join(tmpdir(), 'growth-'));

/** Writes the inputs for `size` hosts, and returns a function that times a command on them. */
function timerAt(size: number): (words: readonly string[]) => number {
  const cwd = path.join(folder.path, String(size));
  mkdirSync(cwd);
  for (const [name, text] of Object.entries(inputFiles(size)))
    writeFileSync(path.join(cwd, name), text);
  return (words) => processorTimeOf(words, { cwd }) / 1000;
}

try {
  const [timeSmall, timeLarge] = [timerAt(200), timerAt(2000)];
  printRow('Command', '200 hosts (s)', '2,000 hosts (s)', 'Growth', '÷ check');
  printRow('---', '--:', '--:', '--:', '--:');
  let check: number | undefined;
  for (const { name, words, target } of cases) {
    const [small, large] = [timeSmall(words), timeLarge(words)];
    check ??= large;
    const ratios = [ratio(large / small, mostGrowth), ratio(large / check, target)];
    printRow(name, small.toFixed(2), large.toFixed(2), ...ratios);
  }
} finally {
  folder.remove();
}
