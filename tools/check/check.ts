/**
 * `npm run check` runs the quick checks side by side, and the unit tests in the folders of the
 * changed files. `npm test` runs more.
 */
import path from 'node:path';
import { createVitest } from 'vitest/node';
import { changedFiles, isLongTest, testsBeside } from './changed-files.ts';
import { runQuietly } from './run-step.ts';

const ROOT = path.resolve(import.meta.dirname, '../..');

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

/** The files of unit tests that are neither slow nor property tests. */
async function quickTestFiles() {
  const options = { root: ROOT, project: ['unit', 'unit-deep'], watch: false };
  const vitest = await createVitest(options);
  const files = await vitest.globTestSpecifications();
  await vitest.close();
  return files
    .map(({ moduleId }) => path.relative(ROOT, moduleId).replaceAll(path.sep, '/'))
    .filter((file) => !isLongTest(file));
}

const { tests, untested } = testsBeside(changedFiles(ROOT), await quickTestFiles());
const scripts = ['types', 'lint', 'lint:expressions', 'deps', 'format:check'];
await Promise.all([
  tests.length === 0 || runCheck('test:unit', tests, `test files: ${tests.length}`),
  listOpenTranslations(),
  ...scripts.map((script) => runCheck(script)),
]);
if (untested.length > 0) {
  console.log(
    '\nNo test ran for these changed files, because their folder has no quick unit test:',
  );
  for (const file of untested) console.log(`- ${file}`);
}
if (failed.length > 0) console.log(`\nFailed: ${failed.join(', ')}`);
process.exitCode = failed.length === 0 ? 0 : 1;
