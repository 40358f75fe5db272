/** Measures every figure of docs/development/performance.md, prints them, and writes them there if asked to. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { build } from 'vite';
import { ROOT, runBenchmark } from './bench-tools.ts';
import type { Run } from './canvas/canvas.ts';
import type { Visit } from './first-visit.ts';
import type { PanelOpenings } from './panels.ts';

const PAGES = ['docs/development/performance.md', 'docs/development/performance.zh-CN.md'];
const MARKS = /(?<=<!-- figures:start -->)[^]*(?=<!-- figures:end -->)/;
/** A row with a label. The head of the table has none. */
const ROW = /^\| ([^ |-][^|]*) \|.*$/gm;
const RUNS = 5;
const MINUTES = 60_000;

type Page = 'designer' | 'bare';
type Figures = readonly [figure: string, ratio: string];

function median(values: readonly number[]) {
  return values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)] ?? Number.NaN;
}

const time = (milliseconds: number) =>
  milliseconds < 1000 ? `${milliseconds.toFixed(0)} ms` : `${(milliseconds / 1000).toFixed(1)} s`;

const compared = (
  ours: number,
  other: number,
  write: (value: number) => string = time,
): Figures => [write(ours), (ours / other).toFixed(2)];

const alone = (milliseconds: number): Figures => [time(milliseconds), ''];

function firstVisit(browser: string) {
  const visits: Record<Page, readonly Visit[]> = JSON.parse(
    runBenchmark('first-visit.js', [browser, String(RUNS)], 10),
  );
  const of = (key: keyof Visit, write: (value: number) => string) =>
    compared(
      median(visits.designer.map((visit) => visit[key])),
      median(visits.bare.map((visit) => visit[key])),
      write,
    );
  return [
    of('paint', time),
    of('usable', time),
    of('scripts', (bytes) => `${(bytes / 1000).toFixed(0)} kB`),
  ];
}

function canvas(browser: string, hosts: number) {
  const runs: readonly Run[] = JSON.parse(
    runBenchmark('canvas.js', [browser, String(hosts), String(RUNS), '0', 'few'], 15),
  );
  const of = (measure: (page: Run[Page]) => number) =>
    compared(
      median(runs.map(({ designer }) => measure(designer))),
      median(runs.map(({ bare }) => measure(bare))),
    );
  const frame = (gesture: string) => of(({ measured }) => measured[gesture]?.task ?? 0);
  return {
    again: of(({ drawn }) => drawn),
    near: frame('dragClose'),
    far: frame('dragFit'),
    typing: frame('type'),
    undo: frame('undo'),
    verdict: median(runs.flatMap(({ verdict }) => verdict)),
  };
}

/** Returns the medians of typing, its commit and undo at 100 hosts. */
export function measureTyping(browser: string) {
  const runs: readonly Record<Page, Run[Page]['measured']>[] = JSON.parse(
    runBenchmark('typing.js', [browser, String(RUNS)], 10),
  );
  return ['type', 'commit', 'undo'].map((gesture) => {
    const of = (page: Page) => median(runs.map((run) => run[page][gesture]?.task ?? 0));
    return { gesture, designer: of('designer'), bare: of('bare') };
  });
}

/** Builds the designer's page and the bare page. */
export async function buildBothPages() {
  await build({ root: ROOT, logLevel: 'warn' });
  // The bare page has its own root folder.
  await build({
    configFile: path.join(ROOT, 'tools/bench/vite.bare-page.config.ts'),
    logLevel: 'warn',
  });
}

/** Returns the medians for Mermaid and for Files. */
export function measurePanels(browser: string) {
  const openings: Record<string, readonly PanelOpenings[]> = JSON.parse(
    runBenchmark('panels.js', [browser, String(RUNS)], 10),
  );
  return Object.entries(openings).map(([panel, runs]) => {
    const of = (key: keyof PanelOpenings) => median(runs.map((run) => run[key]));
    return {
      panel,
      first: of('first'),
      atOnce: of('atOnce'),
      later: of('later'),
      longestTask: of('longestTask'),
    };
  });
}

/** Time of a command in milliseconds. */
function timeOf(args: readonly string[]) {
  // Node reads extra certificates at every start. That would add the same time to a command and to
  // its baseline, and make their ratio look better.
  const env = { ...process.env, NODE_EXTRA_CA_CERTS: undefined };
  const start = performance.now();
  const { status, stderr, error } = spawnSync(process.execPath, args, {
    env,
    encoding: 'utf8',
    timeout: 5 * MINUTES,
  });
  // 1: the design has problems.
  if (error !== undefined || status === null || status > 1)
    throw new Error(`${args.join(' ')}: ${error?.message ?? stderr}`);
  return performance.now() - start;
}

function commandLine(): readonly Figures[] {
  const folder = mkdtempSync(path.join(tmpdir(), 'bench-'));
  try {
    runBenchmark('files.js', [folder]);
    const file = (name: string) => path.join(folder, name);
    const quorate = path.join(ROOT, 'dist-cli/quorate.js');
    let written = 0;
    const newFile = () => file(`imported-${(written += 1)}.topology.json`);
    const exported = (hosts: number) =>
      timeOf([
        quorate,
        'export',
        '--install-scripts',
        file(`${hosts}.topology.json`),
        '-o',
        file(`${(written += 1)}.zip`),
      ]);
    const turns = Array.from({ length: RUNS }, () => ({
      node: timeOf(['-e', '0']),
      version: timeOf([quorate, '--version']),
      check: timeOf([quorate, 'check', file('20.topology.json')]),
      inventory: timeOf([quorate, 'import', file('inventory.ini'), '-o', newFile()]),
      largeCheck: timeOf([quorate, 'check', file('1000.topology.json')]),
      exported: exported(1000),
    }));
    const of = (key: keyof (typeof turns)[number]) => median(turns.map((turn) => turn[key]));
    return [
      compared(of('version'), of('node')),
      compared(of('check'), of('node')),
      compared(of('exported'), of('largeCheck')),
      compared(exported(9900), of('exported')),
      alone(of('inventory')),
    ];
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** Replaces the figures of a page. Its labels stay, because each language has its own. */
function withFigures(page: string, rows: readonly Figures[]) {
  return page.replace(MARKS, (table) => {
    const found = table.match(ROW)?.length ?? 0;
    if (found !== rows.length) throw new Error(`${found} rows for ${rows.length} figures`);
    const left = [...rows];
    return table.replace(ROW, (_, label) => `| ${label} | ${left.shift()?.join(' | ')} |`);
  });
}

export async function benchSummary(browser: string, update: boolean) {
  await buildBothPages();
  await build({ configFile: path.join(ROOT, 'tools/build/vite.cli.config.ts'), logLevel: 'warn' });
  const [hundred, thousand] = [canvas(browser, 100), canvas(browser, 1000)];
  const { changes } = JSON.parse(runBenchmark('analysis.js', ['thousand']));
  const rows: readonly Figures[] = [
    ...firstVisit(browser),
    hundred.again,
    ...measurePanels(browser).flatMap(({ first, atOnce, later }) =>
      [first, atOnce, later].map(alone),
    ),
    thousand.near,
    thousand.far,
    hundred.typing,
    thousand.typing,
    hundred.undo,
    thousand.undo,
    alone(thousand.verdict),
    alone(changes),
    ...commandLine(),
  ];
  for (const page of PAGES) {
    const file = path.join(ROOT, page);
    const text = withFigures(readFileSync(file, 'utf8'), rows);
    if (update) writeFileSync(file, text);
    else if (page === PAGES[0]) console.log(MARKS.exec(text)?.[0].trim());
  }
}
