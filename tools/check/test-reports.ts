/**
 * Converts the JSON reports of vitest and Playwright to one format: the number of passed tests,
 * which tests failed, which did not run and why, and the time of each file. Also words the end of a run.
 */
import { readFileSync } from 'node:fs';

interface Tally {
  passed: number;
  /** The name of each failed test, with its error if known. */
  failed: readonly string[];
  /** The name of each test that passed only at its second try. */
  retried: readonly string[];
  /** A line for each group of tests that did not run. */
  notRun: readonly string[];
  fileSeconds: ReadonlyMap<string, number>;
}

interface Skip {
  group: string;
  reason: string;
}

interface VitestReport {
  testResults: readonly {
    name: string;
    status: string;
    seconds?: number;
    assertionResults: readonly {
      status: string;
      title: string;
      ancestorTitles: readonly string[];
      meta?: { notRun?: string };
      failureMessages?: readonly string[] | null;
    }[];
  }[];
}

interface PlaywrightSuite {
  title: string;
  suites?: readonly PlaywrightSuite[];
  specs: readonly {
    title: string;
    tests: readonly {
      status: string;
      annotations: readonly { type: string; description?: string }[];
      results: readonly { status: string; duration: number }[];
    }[];
  }[];
}

interface PlaywrightReport {
  suites: readonly PlaywrightSuite[];
  errors: readonly unknown[];
}

const NO_REASON = 'skipped, and no reason is given';

/** One line for all tests of a group that did not run for the same reason. */
function lines(skips: readonly Skip[]) {
  const counts = new Map<string, number>();
  for (const { group, reason } of skips) {
    const key = `${group}\0${reason}`;
    counts.set(key, (counts.get(key) ?? 0) + 1);
  }
  return [...counts].map(([key, count]) => {
    const [group, reason] = key.split('\0');
    return `${group} (${count} ${count === 1 ? 'test' : 'tests'}): ${reason}`;
  });
}

/**
 * The errors of a test without their stacks. A CI service often keeps only the end of a long log.
 *
 * @param messages One for each try.
 */
function errorLines(messages: readonly string[] | null | undefined) {
  return [...new Set(messages)].flatMap((message) => {
    const all = message.split('\n');
    const place = all.find((line) => /^\s+at .*\.test\./.test(line)) ?? [];
    return [all.filter((line) => !/^\s+at /.test(line)).slice(0, 20), place]
      .flat()
      .map((line) => line.trim().slice(0, 200));
  });
}

/** @param root Folder that file names are shown relative to. */
export function tallyVitest(report: VitestReport, root: string): Tally {
  let passed = 0;
  const failed: string[] = [];
  const retried: string[] = [];
  const skips: Skip[] = [];
  const fileSeconds = new Map<string, number>();
  // Vitest writes slashes, also on Windows.
  const folder = root.replaceAll('\\', '/');
  for (const file of report.testResults) {
    const shown = file.name.startsWith(folder) ? file.name.slice(root.length + 1) : file.name;
    fileSeconds.set(shown, file.seconds ?? 0);
    const before = failed.length;
    for (const { status, title, ancestorTitles, meta, failureMessages } of file.assertionResults) {
      const path = [shown, ...ancestorTitles.filter(Boolean)];
      if (status === 'passed') {
        passed += 1;
        // A test that passes at its second try keeps the errors of the first.
        if (failureMessages?.length) retried.push([...path, title].join(' › '));
      } else if (status === 'failed') {
        failed.push([[...path, title].join(' › '), ...errorLines(failureMessages)].join('\n    '));
      } else {
        const reason = meta?.notRun ?? (status === 'todo' ? 'marked as to do' : NO_REASON);
        const group = meta?.notRun ? path : [...path, title];
        skips.push({ group: group.join(' › '), reason });
      }
    }
    // A file that does not even load, or a hook that throws, fails without a failed test.
    if (file.status === 'failed' && failed.length === before) failed.push(shown);
  }
  return { passed, failed, retried, notRun: lines(skips), fileSeconds };
}

export function tallyPlaywright(report: PlaywrightReport): Tally {
  let passed = 0;
  const failed = report.errors.map(() => 'an error outside of the tests');
  const retried: string[] = [];
  const skips: Skip[] = [];
  const fileSeconds = new Map<string, number>();

  const visit = (suite: PlaywrightSuite, above: readonly string[]) => {
    const path = [...above, suite.title];
    const file = above[0] ?? suite.title;
    for (const spec of suite.specs) {
      for (const { status, annotations, results } of spec.tests) {
        for (const { duration } of results) {
          fileSeconds.set(file, (fileSeconds.get(file) ?? 0) + duration / 1000);
        }
        if (status === 'flaky') retried.push([...path, spec.title].join(' › '));
        if (status === 'expected' || status === 'flaky') passed += 1;
        else if (status !== 'skipped') failed.push([...path, spec.title].join(' › '));
        else {
          const mark = annotations.find(({ type }) => type === 'skip' || type === 'fixme');
          const stopped = !mark && results.every((result) => result.status !== 'skipped');
          const reason = stopped
            ? 'the run ended before it'
            : (mark?.description ?? (mark?.type === 'fixme' ? 'marked as to be fixed' : NO_REASON));
          skips.push({ group: [...path, spec.title].join(' › '), reason });
        }
      }
    }
    for (const inner of suite.suites ?? []) visit(inner, path);
  };
  for (const suite of report.suites) visit(suite, []);
  return { passed, failed, retried, notRun: lines(skips), fileSeconds };
}

/** @returns Null when the run wrote no report. */
export function readReport(
  file: string,
  kind: 'vitest' | 'playwright',
  root: string,
): Tally | null {
  let report: unknown;
  try {
    report = JSON.parse(readFileSync(file, 'utf8'));
  } catch {
    return null;
  }
  return kind === 'vitest'
    ? tallyVitest(report as VitestReport, root)
    : tallyPlaywright(report as PlaywrightReport);
}

/**
 * The end of a run: the tests that did not run and why, then the totals. The last line names each
 * step that did not run, because “0 failed” alone would say that all is well.
 */
export function closingLines(
  steps: readonly (Pick<Tally, 'passed' | 'failed' | 'notRun'> & {
    title: string;
    outcome: string;
  })[],
) {
  const notRun = steps.flatMap((step) => step.notRun).map((line) => `\n- ${line}`);
  const passed = steps.reduce((sum, step) => sum + step.passed, 0);
  const failed = steps.flatMap((step) => step.failed).length;
  const left = steps.filter((step) => step.outcome === 'not run').map(({ title }) => `“${title}”`);
  const but = left.length === 0 ? '' : `, but the tests of ${left.join(' and ')} did not run`;
  return `Not run:${notRun.join('') || ' nothing'}\n\n${passed} passed, ${failed} failed${but}`;
}
