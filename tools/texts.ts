/**
 * Updates the files with translations: adds new texts, removes unused ones, and keeps the
 * translation of a changed text for review. Writes the lists of all rules, which consist of these
 * texts. Then says what is left to do.
 *
 * With `--check`, it only says this, and fails if there is something. A pull request may leave
 * translations open, but no generated file out of date.
 */
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { createServer } from 'vite';

const ROOT = path.resolve(import.meta.dirname, '..');
const checks = process.argv.includes('--check');

function git(...args: readonly string[]) {
  try {
    return execFileSync('git', args, { cwd: ROOT, encoding: 'utf8', stdio: 'pipe' }).trim();
  } catch {
    // Without the history, or for a new file, nothing is known of earlier texts.
    return '';
  }
}

// Vite loads the source, because Node does not know `import.meta.glob`.
const server = await createServer({
  root: ROOT,
  configFile: false,
  logLevel: 'error',
  server: { middlewareMode: true, ws: false, watch: null },
  optimizeDeps: { noDiscovery: true },
});
try {
  const product = (await server.ssrLoadModule(
    '/src/testing/texts/product-texts.ts',
  )) as typeof import('../src/testing/texts/product-texts.ts');
  const { pendingTranslationTasks, updateTranslations } = (await server.ssrLoadModule(
    '/src/testing/texts/update-translations.ts',
  )) as typeof import('../src/testing/texts/update-translations.ts');
  const { chineseFile, reviewFile, textsInCode } = product;
  const code = { texts: product.englishTexts(), needed: product.requiredTranslationKeys() };
  let files = { texts: product.chineseTexts(), review: product.chineseTextsToReview() };

  if (!checks) {
    const translated = git('log', '-1', '--format=%H', '--', chineseFile);
    // A text that changes back has its own translation there.
    const earlier = JSON.parse(git('show', `${translated}:${chineseFile}`) || '{}');
    files = { ...files, texts: { ...earlier, ...files.texts } };
    const added = code.texts.filter(({ name }) => !(name in files.texts));
    const changed = new Set(added.map(({ file }) => file.replace(/:\d+$/, '')));
    const before = [...changed].flatMap((file) =>
      textsInCode(file, git('show', `${translated}:${file}`)),
    );
    files = updateTranslations(files, code, before);
    const json = (texts: object) => `${JSON.stringify(texts, null, 2)}\n`;
    writeFileSync(path.join(ROOT, chineseFile), json(files.texts));
    writeFileSync(path.join(ROOT, reviewFile), json(files.review));
  }

  const open = [...pendingTranslationTasks(files, code)];
  await server.ssrLoadModule('/src/testing/texts/load-texts.ts');
  const { rules } = await server.ssrLoadModule('/src/verdict/diagnostics/registry.ts');
  const { ruleIndexFiles } = await server.ssrLoadModule('/src/help/rule-pages/files.ts');
  for (const [file, text] of ruleIndexFiles(rules)) {
    const target = path.join(ROOT, file);
    if (existsSync(target) && readFileSync(target, 'utf8') === text) continue;
    if (checks) open.push(`update: ${file}`);
    else writeFileSync(target, text);
  }

  if (open.length === 0) console.log('Everything is translated.');
  else {
    console.log(`Translate in ${chineseFile}. To approve a translation, remove it from`);
    console.log(`${reviewFile}. “npm run texts” does the rest.\n${open.join('\n')}`);
    console.log(
      'If you write no Chinese, commit these files as they are. A maintainer translates.',
    );
    const { mayLackChinese } = await server.ssrLoadModule('/src/testing/texts/may-lack-chinese.ts');
    const due = mayLackChinese
      ? open.filter((task) => !/^(?:translate|review): /.test(task))
      : open;
    if (checks && due.length > 0) process.exitCode = 1;
  }
} finally {
  await server.close();
}
