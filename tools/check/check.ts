/**
 * `npm run check` runs the quick checks side by side, and the unit tests that a change affects.
 * `npm test` runs more.
 */
import { execFileSync } from 'node:child_process';
import { runQuietly } from './run-step.ts';

const failed: string[] = [];

async function runCheck(script: string, args?: readonly string[], title = script) {
  const start = performance.now();
  const { ok, problem, output } = await runQuietly(script, args);
  const seconds = ((performance.now() - start) / 1000).toFixed(1);
  console.log(`${ok ? 'passed' : 'FAILED'}  ${title} (${seconds} s)`);
  if (ok) return;
  console.log(`${problem ?? ''}\n${output ?? ''}\n`);
  failed.push(script);
}

/** Translations can wait until `npm run test:deep`. */
async function listOpenTranslations() {
  const { ok, output } = await runQuietly('translations');
  if (!ok) console.log(`open    translations\n${output ?? ''}\n`);
}

const git = (...args: string[]) => execFileSync('git', args, { encoding: 'utf8' }).trim();

/**
 * Runs the tests that import a changed file, directly or not, but no slow or property tests. If
 * nothing is uncommitted, the last commit counts as the change.
 */
async function runAffectedTests() {
  const isClean = git('status', '--porcelain') === '';
  // A shallow clone can lack the parent.
  const [parent] = git('log', '-1', '--format=%P').split(' ');
  const changed = `--changed=${isClean && parent ? parent : 'HEAD'}`;
  await runCheck('test:quick', [changed], 'affected tests of the main job');
  await runCheck('test:slow', [changed, '.deep.test.'], 'other affected tests');
}

const scripts = ['types', 'lint', 'lint:expressions', 'deps', 'format:check'];
await Promise.all([
  runAffectedTests(),
  listOpenTranslations(),
  ...scripts.map((script) => runCheck(script)),
]);
if (failed.length > 0) console.log(`\nFailed: ${failed.join(', ')}`);
process.exitCode = failed.length === 0 ? 0 : 1;
