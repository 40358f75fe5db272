/**
 * `npm test` runs all checks and tests.
 *
 * Each step is a script of package.json. If one fails, the others still run, unless they need its
 * result. Steps that use little CPU run beside the others, and their output is printed when they
 * end. The lab takes longest and mostly waits, so it starts first.
 *
 * At the end, there is a table of all steps, lists of what failed and of what did not run and why,
 * and the number of passed and failed tests. A step without tests counts as one. `test-results/not-run.txt` contains
 * the list, one entry per line.
 */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { findTestBrowser } from './browser.mjs';
import { labProblem } from '../lab/lab-problem.mjs';
import { RESULTS, runQuietly, runScript } from './run-step.mjs';
import { readReport } from './test-reports.mjs';

const ROOT = path.resolve(import.meta.dirname, '../..');

/**
 * @typedef {object} Step
 * @property {string} title
 * @property {string} script In package.json.
 * @property {'check' | 'preparation' | 'vitest' | 'playwright'} kind A preparation is not counted.
 * @property {string} [report] JSON file that the run writes.
 * @property {readonly string[]} [args]
 * @property {'checks' | 'lab'} [beside] Runs beside the other steps, in turn with those of this row.
 * @property {(ran: ReadonlyMap<string, Result>) => string | null} [blocked] Why it cannot run.
 */

/**
 * @typedef {object} Result
 * @property {string} title
 * @property {'passed' | 'failed' | 'not run'} outcome
 * @property {number} passed
 * @property {readonly string[]} failed
 * @property {number} seconds
 * @property {readonly string[]} notRun
 */

/**
 * @param {string} name
 * @returns {Pick<Step, 'kind' | 'report' | 'args'>}
 */
function vitestReport(name) {
  const report = path.join(RESULTS, `${name}.json`);
  const reporters = ['--reporter=default', '--reporter=json', `--outputFile.json=${report}`];
  return { kind: 'vitest', report, args: [...reporters, '--allowOnly=false'] };
}

/** @param {ReadonlyMap<string, Result>} ran */
function buildProblem(ran) {
  return ran.get('build')?.outcome === 'failed' ? 'the build failed' : null;
}

/** @param {ReadonlyMap<string, Result>} ran */
function endToEndBlocked(ran) {
  const browser = findTestBrowser();
  return buildProblem(ran) ?? ('missing' in browser ? browser.missing : null);
}

/** @type {readonly Step[]} */
const STEPS = [
  { title: 'tools', script: 'setup:tools', kind: 'preparation' },
  { title: 'types', script: 'types', kind: 'check', beside: 'checks' },
  { title: 'lint', script: 'lint', kind: 'check', beside: 'checks' },
  { title: 'expressions', script: 'lint:expressions', kind: 'check', beside: 'checks' },
  { title: 'format', script: 'format:check', kind: 'check', beside: 'checks' },
  { title: 'layers', script: 'deps', kind: 'check', beside: 'checks' },
  { title: 'translations', script: 'translations', kind: 'check', beside: 'checks' },
  { title: 'unit', script: 'test:unit', ...vitestReport('unit') },
  { title: 'build', script: 'build', kind: 'check' },
  { title: 'configs', script: 'test:configs', ...vitestReport('configs') },
  {
    title: 'other browsers',
    script: 'test:browsers',
    ...vitestReport('browsers'),
    blocked: buildProblem,
  },
  { title: 'lab tools', script: 'lab:tools', kind: 'preparation', beside: 'lab' },
  { title: 'kubeadm', script: 'test:kubeadm', kind: 'check', beside: 'lab' },
  {
    title: 'lab',
    script: 'test:lab',
    kind: 'check',
    beside: 'lab',
    blocked: labProblem,
  },
  {
    title: 'end to end',
    script: 'test:e2e',
    kind: 'playwright',
    report: path.join(RESULTS, 'e2e.json'),
    args: ['--forbid-only'],
    blocked: endToEndBlocked,
  },
];

/**
 * @param {Step} step
 * @param {ReadonlyMap<string, Result>} ran
 * @returns {Promise<Result>}
 */
async function runStep(step, ran) {
  const { title, script, kind, report, args = [], blocked } = step;
  const reason = blocked?.(ran) ?? null;
  if (reason !== null) {
    const notRun = [`${title}: ${reason}`];
    return { title, outcome: 'not run', passed: 0, failed: [], seconds: 0, notRun };
  }

  const start = performance.now();
  const run = step.beside ? runQuietly : runScript;
  console.log(`\n── ${title}: npm run ${script}${step.beside ? ', beside the next steps' : ''}`);
  const { ok, problem, output } = await run(script, args);
  const seconds = (performance.now() - start) / 1000;
  if (output !== undefined) console.log(`\n── npm run ${script} has ended\n${output}`);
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
  const { passed, notRun } = tally;
  // A run can fail outside its tests, for example by an unhandled error. A run without tests counts
  // as failed.
  const empty = passed === 0 && tally.failed.length === 0 && notRun.length === 0;
  const outside = tally.failed.length === 0 && (!ok || empty);
  const failed = outside ? ['an error outside of the tests'] : tally.failed;
  const outcome = failed.length > 0 ? 'failed' : 'passed';
  return { title, outcome, passed, failed, seconds, notRun };
}

/** @param {readonly (readonly string[])[]} rows */
function table(rows) {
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

/** @param {readonly Result[]} results */
function report(results) {
  const rows = results.map(({ title, outcome, passed, failed, seconds }) => [
    title,
    outcome,
    String(passed),
    String(failed.length),
    `${seconds.toFixed(1)} s`,
  ]);
  console.log(`\n${table([['Step', 'Outcome', 'Passed', 'Failed', 'Time'], ...rows])}`);

  const failures = results.flatMap(({ title, failed }) =>
    failed.map((name) => `${title}: ${name}`),
  );
  if (failures.length > 0) console.log('\nFailed:');
  for (const line of failures) console.log(`- ${line}`);

  const notRun = results.flatMap((result) => result.notRun);
  writeFileSync(path.join(RESULTS, 'not-run.txt'), notRun.map((line) => `${line}\n`).join(''));
  console.log(notRun.length === 0 ? '\nNot run: nothing' : '\nNot run:');
  for (const line of notRun) console.log(`- ${line}`);

  const passed = results.reduce((sum, result) => sum + result.passed, 0);
  console.log(`\n${passed} passed, ${failures.length} failed`);
  return failures.length === 0;
}

// Delete old reports and builds, so that they are not mistaken for new ones.
for (const folder of [RESULTS, 'dist', 'dist-cli']) {
  rmSync(path.resolve(ROOT, folder), { recursive: true, force: true });
}
mkdirSync(RESULTS, { recursive: true });

/** @type {Map<string, Result>} */
const ran = new Map();
let interrupted = false;
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => (interrupted = true));

/** @param {readonly Step[]} steps */
async function inTurn(steps) {
  for (const step of steps) {
    const result = await runStep(step, ran);
    // The running step ends its own processes first.
    if (interrupted) return;
    ran.set(step.title, result);
  }
}
const [tools, ...others] = STEPS;
await inTurn(tools ? [tools] : []);
await Promise.all(
  ['lab', 'checks', undefined].map((row) => inTurn(others.filter(({ beside }) => beside === row))),
);
const passed = !interrupted && report(STEPS.flatMap(({ title }) => ran.get(title) ?? []));
process.exitCode = interrupted ? 130 : passed ? 0 : 1;
