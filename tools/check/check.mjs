/**
 * `npm run check` runs the quick checks side by side. Unit tests run if they use a file that changed
 * since they last passed. `npm test` runs more.
 */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { runQuietly } from './run-step.mjs';

const ROOT = path.resolve(import.meta.dirname, '../..');
/** Contains the commit that passed. `npm ci` deletes the file, because packages may have changed. */
const PASSED = path.join(ROOT, 'node_modules/.cache/quorate/passed');

/** @param {readonly string[]} args */
function git(...args) {
  const output = execFileSync('git', args, { cwd: ROOT, encoding: 'utf8', stdio: 'pipe' });
  return output.split('\n').filter(Boolean);
}

/** @returns {string | undefined} A commit of all files as they are now, which no branch contains. */
function currentFiles() {
  try {
    return git('stash', 'create')[0] ?? git('rev-parse', 'HEAD')[0];
  } catch {
    return undefined;
  }
}

/** Files whose tests have to run. */
function changedFiles() {
  try {
    const changed = git('diff', '--name-only', readFileSync(PASSED, 'utf8'));
    const added = git('ls-files', '--others', '--exclude-standard');
    // These read files of the repository, which vitest does not see.
    const pattern = 'import\\.meta\\.(dirname|url|glob)';
    const readers = git('grep', '-lE', pattern, '--', '*.test.ts', '*.test.tsx', 'src/testing');
    return [...changed, ...added, ...readers].filter((file) => existsSync(path.join(ROOT, file)));
  } catch {
    // Every test depends on this file.
    return ['package.json'];
  }
}

/**
 * @param {string} script
 * @param {readonly string[]} [args]
 */
async function passes(script, args) {
  const start = performance.now();
  const { ok, problem, output } = await runQuietly(script, args);
  const seconds = ((performance.now() - start) / 1000).toFixed(1);
  console.log(`${ok ? 'passed' : 'FAILED'}  ${script} (${seconds} s)`);
  if (!ok) console.log(`${problem ?? ''}\n${output ?? ''}\n`);
  return ok;
}

/** Translations can wait until `npm test`. */
async function listOpenTranslations() {
  const { ok, output } = await runQuietly('translations');
  if (!ok) console.log(`open    translations\n${output ?? ''}\n`);
  return true;
}

async function testsPass() {
  const files = currentFiles();
  const ok = await passes('test:related', changedFiles());
  if (ok && files !== undefined) {
    mkdirSync(path.dirname(PASSED), { recursive: true });
    writeFileSync(PASSED, files);
  }
  return ok;
}

const scripts = ['types', 'lint', 'lint:expressions', 'deps', 'format:check'];
const results = await Promise.all([
  testsPass(),
  listOpenTranslations(),
  ...scripts.map((script) => passes(script)),
]);
process.exitCode = results.every(Boolean) ? 0 : 1;
