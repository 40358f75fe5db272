/** Functions that the parts of `npm run bench` share. */
import { spawnSync } from 'node:child_process';
import path from 'node:path';

export const ROOT = path.resolve(import.meta.dirname, '../..');
const MINUTES = 60_000;

/**
 * Runs a built benchmark in a new process and returns its output.
 *
 * @param minutes time limit
 */
export function runBenchmark(script: string, args: readonly string[], minutes = 5) {
  const file = path.join(ROOT, 'dist-bench', script);
  const { status, stdout, stderr } = spawnSync(process.execPath, [file, ...args], {
    cwd: ROOT,
    encoding: 'utf8',
    timeout: minutes * MINUTES,
    maxBuffer: 1e8,
  });
  if (status !== 0)
    throw new Error(`${script} ${args.join(' ')}: ${stderr || 'no answer in time'}`);
  return stdout;
}

export function printedTable(rows: readonly (readonly string[])[]) {
  const widths =
    rows[0]?.map((_, at) => Math.max(...rows.map((row) => (row[at] ?? '').length))) ?? [];
  for (const row of rows) {
    console.log(row.map((cell, at) => cell.padStart(widths[at] ?? 0)).join('  '));
  }
}
