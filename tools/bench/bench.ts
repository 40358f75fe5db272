/**
 * `npm run bench` measures every figure of docs/development/performance.md, and writes them there with
 * `--update`. Four parts give details:
 * - `analysis`: time and memory of the exact analysis, with each design in its own process, compared
 *   with SCRAM (Debian package `scram`) on the same fault trees, if it is installed
 * - `rules`: all rules on designs with 100 and 1,000 hosts
 * - `typing`: a letter, a commit and an undo at 100 hosts, compared with the bare page
 * - `panels`: the first opening of Mermaid and Files, with and without a rest before it, and a later one
 *
 * `lists` compares a list of 190 rows with one of 1,900, and also runs after the figures.
 * `growth [TEXT]` times every command at 200 and 2,000 hosts, or those whose name contains TEXT.
 * `actions [TEXT]` does the same for the designer's actions that touch every host.
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { cpus, tmpdir } from 'node:os';
import path from 'node:path';
import { build } from 'vite';
import { benchSummary, buildBothPages, measurePanels, measureTyping } from './bench-summary.ts';
import { ROOT, runBenchmark, printedTable } from './bench-tools.ts';
import type { ActionFigures } from './canvas/actions.ts';
import { findBrowser } from '../check/browser.ts';
import { which } from '../check/tools.ts';

const MINUTES = 60_000;
const SCRAM_RUNS = 5;
const MODELS = [
  ...['small', 'medium', 'large', 'larger', 'huge'].flatMap((size) => [
    `${size}-ext`,
    `${size}-stk`,
  ]),
  'x21-ext',
  'x21-stk',
  'x31-ext',
  'x51-ext',
  'x51-stk',
  'x101-ext',
  'x301-ext',
  'thousand',
];
/** SCRAM lists every cut set, which takes minutes for larger ones. */
const FOR_SCRAM = new Set(MODELS.slice(0, 8));

/**
 * Returns SCRAM's own time for cut sets and probability in milliseconds, without reading and
 * reporting. Median of several runs.
 */
function scramTime(scram: string, model: string) {
  const folder = mkdtempSync(path.join(tmpdir(), 'bench-'));
  try {
    const input = path.join(folder, 'model.xml');
    const report = path.join(folder, 'report.xml');
    writeFileSync(input, runBenchmark('scram.js', [model]));
    const times = Array.from({ length: SCRAM_RUNS }, () => {
      spawnSync(scram, ['--bdd', '--probability', '1', '-o', report, input], { timeout: MINUTES });
      const text = readFileSync(report, 'utf8');
      const seconds = ['products', 'probability'].map((part) =>
        Number(new RegExp(`<${part}>([^<]+)</${part}>`).exec(text)?.[1]),
      );
      return seconds.reduce((sum, each) => sum + each, 0) * 1000;
    });
    return times.toSorted((a, b) => a - b)[Math.floor(SCRAM_RUNS / 2)] ?? Number.NaN;
  } finally {
    rmSync(folder, { recursive: true });
  }
}

const ms = (milliseconds: number | null) =>
  milliseconds === null ? '' : milliseconds.toFixed(milliseconds < 10 ? 3 : 0);

function analysis() {
  const scram = which('scram');
  console.log(
    `${cpus()[0]?.model ?? 'unknown processor'}, ${cpus().length} cores, Node ${process.version}`,
  );
  console.log(
    scram === null
      ? 'SCRAM is not installed (Debian: apt-get install scram); its columns are empty.'
      : 'SCRAM: its own time for cut sets and probability, without reading and reporting.',
  );
  console.log(
    'Milliseconds. fault tree: probability and number of minimal cut sets by order, as SCRAM computes. ' +
      'all: the whole analysis of the page. cold: the first one of a process. MB: of the process.\n',
  );
  const head = [
    'design',
    'events',
    'cut sets',
    'SCRAM',
    'fault tree',
    'SCRAM/ours',
    'availability',
    'all',
    'cold',
    'verdict',
    'changes',
    'MB',
    'bounded',
  ];
  const rows = [head];
  for (const model of MODELS) {
    const found = JSON.parse(runBenchmark('analysis.js', [model]));
    const theirs = scram !== null && FOR_SCRAM.has(model) ? scramTime(scram, model) : null;
    rows.push([
      model,
      String(found.events),
      found.cutSets.length > 15 ? Number(found.cutSets).toExponential(2) : found.cutSets,
      ms(theirs),
      ms(found.faultTree),
      theirs === null ? '' : `${(theirs / found.faultTree).toFixed(1)}x`,
      ms(found.availability),
      ms(found.whole),
      ms(found.cold),
      ms(found.verdict),
      ms(found.changes),
      found.megabytes.toFixed(0),
      found.completeUpTo === null ? '' : `up to order ${found.completeUpTo}`,
    ]);
  }
  printedTable(rows);
}

function rules() {
  const judged = JSON.parse(runBenchmark('diagnostics.js', []));
  console.log(
    `\nThe ${judged.rules} rules, in milliseconds. all rules: on a design that was just indexed, the ` +
      'verdict included. per host: against the design of 100 hosts.\n',
  );
  printedTable([
    ['design', 'hosts', 'diagnostics', 'verdict', 'all rules', 'per host', 'slowest rules'],
    ...['hundred', 'thousand', 'broken'].map((design) => {
      const found = judged[design];
      const perHost = (of: { judge: number; hosts: number }) => of.judge / of.hosts;
      return [
        design,
        String(found.hosts),
        String(found.diagnostics),
        ms(found.verdict),
        ms(found.judge),
        `${(perHost(found) / perHost(judged.hundred)).toFixed(2)}x`,
        found.slowest
          .slice(0, 3)
          .map((each: { rule: string; ms: number }) => `${each.rule} ${ms(each.ms)}`)
          .join(', '),
      ];
    }),
  ]);
}

/** Needs the built page and command. */
function printListTimes() {
  process.stdout.write(runBenchmark('long-list.js', [browserPath()]));
}

async function buildCli() {
  await build({
    root: ROOT,
    configFile: path.join(ROOT, 'tools/build/vite.cli.config.ts'),
    logLevel: 'warn',
  });
}

async function lists() {
  await build({ root: ROOT, logLevel: 'warn' });
  await buildCli();
  printListTimes();
}

async function growth() {
  await buildCli();
  const words = [path.join(ROOT, 'dist-bench/growth.js'), ...process.argv.slice(3)];
  const options = { cwd: ROOT, stdio: 'inherit', timeout: 30 * MINUTES } as const;
  process.exitCode = spawnSync(process.execPath, words, options).status ?? 1;
}

function browserPath() {
  const browser = findBrowser();
  if ('missing' in browser) throw new Error(browser.missing);
  return browser.path;
}

async function panels() {
  await build({ root: ROOT, logLevel: 'warn' });
  console.log('Milliseconds. longest task: while the idle page loads the panels, 0 if below 50.\n');
  printedTable([
    ['panel', 'first', 'first, at once', 'later', 'longest task'],
    ...measurePanels(browserPath()).map(({ panel, first, atOnce, later, longestTask }) => [
      panel,
      ms(first),
      ms(atOnce),
      ms(later),
      longestTask.toFixed(0),
    ]),
  ]);
}

async function actions(): Promise<void> {
  await build({ root: ROOT, logLevel: 'warn' });
  const figures: ActionFigures[] = JSON.parse(
    runBenchmark('actions.js', [browserPath(), ...process.argv.slice(3)], 15),
  );
  console.log('Milliseconds. total: on the clock. The others are processor time.\n');
  printedTable([
    ['', 'hosts', 'total', 'main thread', 'longest task', 'workers'],
    ...figures.map(({ step, hosts, total, mainThread, longestTask, workers }) => [
      step,
      ...[hosts, total, mainThread, longestTask, workers].map((each) => each.toFixed(0)),
    ]),
  ]);
}

async function typing() {
  await buildBothPages();
  console.log('Milliseconds of the main thread. type: for each letter, the commit included.\n');
  printedTable([
    ['', 'Quorate', 'bare page', 'ratio'],
    ...measureTyping(browserPath()).map(({ gesture, designer, bare }) => [
      gesture,
      designer.toFixed(1),
      bare.toFixed(1),
      // The bare page has no commit.
      gesture === 'commit' ? '' : (designer / bare).toFixed(2),
    ]),
  ]);
}

const [part] = process.argv.slice(2);
const details = { actions, analysis, growth, lists, rules, panels, typing };
if (part !== undefined && part !== '--update' && !Object.hasOwn(details, part)) {
  console.error(`npm run bench -- [--update | ${Object.keys(details).join(' | ')}]`);
  process.exit(2);
}
await build({
  root: ROOT,
  configFile: path.join(ROOT, 'tools/bench/vite.bench.config.ts'),
  logLevel: 'warn',
});
if (part !== undefined && part !== '--update') {
  await details[part as keyof typeof details]();
} else {
  await benchSummary(browserPath(), part === '--update');
  printListTimes();
}
