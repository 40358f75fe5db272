/**
 * `npm test` runs the checks and the tests of the main job. `npm run test:deep`
 * runs all others, and `npm test -- --all` runs both. `test-steps.ts` has their steps.
 *
 * If a step fails, the others still run, unless they need its result. At the end, there are the ten
 * slowest files of each step, a table of all steps, lists of what failed and of what did not run and why, and the number of passed and
 * failed tests. A step without tests counts as one. `test-results/not-run.txt` contains the list,
 * one entry per line.
 */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { RESULTS, runQuietly, runScript } from './run-step.ts';
import { closingLines, readReport } from './test-reports.ts';
import { deepSuite, quickSuite, wholeSuite, type SuiteStep } from './test-steps.ts';

const ROOT = path.resolve(import.meta.dirname, '../..');

interface Result {
  title: string;
  outcome: 'passed' | 'failed' | 'not run';
  passed: number;
  failed: readonly string[];
  seconds: number;
  notRun: readonly string[];
  retried?: readonly string[];
  fileSeconds?: ReadonlyMap<string, number>;
}

/** @param isBeside Whether its output waits until it ends, because another step prints. */
async function runStep(
  step: SuiteStep,
  ran: ReadonlyMap<string, Result>,
  isBeside: boolean,
): Promise<Result> {
  const { title, script, kind, report, args = [], needsBuild, blocked } = step;
  const reason =
    needsBuild && ran.get('build')?.outcome === 'failed'
      ? 'the build failed'
      : (blocked?.() ?? null);
  if (reason !== null) {
    const notRun = [`${title}: ${reason}`];
    return { title, outcome: 'not run', passed: 0, failed: [], seconds: 0, notRun };
  }

  const start = performance.now();
  const run = isBeside ? runQuietly : runScript;
  console.log(`\n── ${title}: npm run ${script}${isBeside ? ', beside the next steps' : ''}`);
  const { ok, problem, output } = await run(script, args);
  const seconds = (performance.now() - start) / 1000;
  if (output !== undefined)
    console.log(`\n── npm run ${script} has ${ok ? 'passed' : 'FAILED'}\n${output}`);
  if (problem) console.log(`${title}: ${problem}`);

  if (!report || (kind !== 'vitest' && kind !== 'playwright')) {
    const counted = kind === 'preparation' && ok ? 0 : 1;
    const outcome = ok ? 'passed' : 'failed';
    const failed = ok ? [] : [`npm run ${script}`];
    return { title, outcome, passed: ok ? counted : 0, failed, seconds, notRun: [] };
  }
  const tally = readReport(report, kind, ROOT);
  if (!tally) {
    const notRun = [`${title}: no report, ${problem ?? 'the run ended early'}`];
    const failed = ['the run ended early'];
    return { title, outcome: 'failed', passed: 0, failed, seconds, notRun };
  }
  const { passed, retried, notRun, fileSeconds } = tally;
  // A run can fail outside its tests, for example by an unhandled error. A run without tests counts
  // as failed.
  const empty = passed === 0 && tally.failed.length === 0 && notRun.length === 0;
  const outside = tally.failed.length === 0 && (!ok || empty);
  const failed = outside ? ['an error outside of the tests'] : tally.failed;
  const outcome = failed.length > 0 ? 'failed' : 'passed';
  return { title, outcome, passed, failed, seconds, retried, notRun, fileSeconds };
}

function table(rows: readonly (readonly string[])[]) {
  const widths = rows[0]?.map((_, column) =>
    Math.max(...rows.map((row) => row[column]?.length ?? 0)),
  );
  return rows
    .map((row) =>
      row
        .map((cell, column) => cell.padEnd(widths?.[column] ?? 0))
        .join('   ')
        .trimEnd(),
    )
    .join('\n');
}

/** @param total Seconds. */
function report(results: readonly Result[], total: number) {
  for (const { title, fileSeconds = new Map() } of results) {
    const slowest = [...fileSeconds].sort(([, a], [, b]) => b - a).slice(0, 10);
    if (slowest.length > 0) console.log(`\nSlowest files of “${title}”:`);
    for (const [file, seconds] of slowest) {
      console.log(`${seconds.toFixed(1).padStart(7)} s   ${file}`);
    }
  }

  const rows = results.map(({ title, outcome, passed, failed, seconds }) => [
    title,
    outcome,
    String(passed),
    String(failed.length),
    `${seconds.toFixed(1)} s`,
  ]);
  console.log(`\n${table([['SuiteStep', 'Outcome', 'Passed', 'Failed', 'Time'], ...rows])}`);
  console.log(`All together: ${total.toFixed(0)} s`);

  const failures = results.flatMap(({ title, failed }) =>
    failed.map((name) => `${title}: ${name}`),
  );
  if (failures.length > 0) console.log('\nFailed:');
  for (const line of failures) console.log(`- ${line}`);

  const retried = results.flatMap((result) => result.retried ?? []);
  if (retried.length > 0) console.log('\nPassed only at the second try:');
  for (const line of retried) console.log(`- ${line}`);

  const notRun = results.flatMap((result) => result.notRun);
  writeFileSync(path.join(RESULTS, 'not-run.txt'), notRun.map((line) => `${line}\n`).join(''));
  console.log(`\n${closingLines(results)}`);
  return failures.length === 0;
}

// Delete old reports and builds, so that they are not mistaken for new ones.
for (const folder of [RESULTS, 'dist', 'dist-cli']) {
  rmSync(path.resolve(ROOT, folder), { recursive: true, force: true });
}
mkdirSync(RESULTS, { recursive: true });

const ran = new Map<string, Result>();
let interrupted = false;
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => (interrupted = true));

async function inTurn(steps: readonly SuiteStep[], isBeside: boolean) {
  for (const step of steps) {
    if (ran.has(step.title)) continue;
    const result = await runStep(step, ran, isBeside);
    // The running step ends its own processes first.
    if (interrupted) return;
    ran.set(step.title, result);
  }
}

const began = performance.now();
const suite = process.argv.includes('--deep') ? deepSuite : quickSuite;
const { announcement, phases } = process.argv.includes('--all') ? wholeSuite() : suite();
console.log(announcement);
for (const rows of phases) {
  if (!interrupted) await Promise.all(rows.map((steps, row) => inTurn(steps, row > 0)));
}
const titles = new Set(phases.flat(2).map(({ title }) => title));
const results = [...titles].flatMap((title) => ran.get(title) ?? []);
const passed = !interrupted && report(results, (performance.now() - began) / 1000);
process.exitCode = interrupted ? 130 : passed ? 0 : 1;
