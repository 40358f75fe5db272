import { describe, expect, it } from 'vitest';
import { closingLines, tallyPlaywright, tallyVitest } from './test-reports.ts';

describe('vitest report', () => {
  const result = (status: string, title: string, meta = {}) => ({
    status,
    title,
    ancestorTitles: ['', 'haproxy'],
    meta,
  });
  const file = (status: string, assertionResults: ReturnType<typeof result>[]) => ({
    name: '/repo/e2e/haproxy.test.ts',
    status,
    seconds: 1.5,
    assertionResults,
  });

  it('counts passed tests and names failed ones', () => {
    const results = [result('passed', 'a'), result('failed', 'b'), result('passed', 'c')];
    const tally = tallyVitest({ testResults: [file('failed', results)] }, '/repo');
    const failed = ['e2e/haproxy.test.ts › haproxy › b'];
    const fileSeconds = new Map([['e2e/haproxy.test.ts', 1.5]]);
    expect(tally).toEqual({ passed: 2, failed, retried: [], notRun: [], fileSeconds });
  });

  it('shortens the names of files on Windows', () => {
    const testResults = [{ ...file('failed', []), name: 'C:/my repo/e2e/a.test.ts' }];
    expect(tallyVitest({ testResults }, 'C:\\my repo').failed).toEqual(['e2e/a.test.ts']);
  });

  it('names a test that passed only at its second try', () => {
    const results = [{ ...result('passed', 'a'), failureMessages: ['Error: no answer'] }];
    expect(tallyVitest({ testResults: [file('passed', results)] }, '/repo')).toMatchObject({
      passed: 1,
      retried: ['e2e/haproxy.test.ts › haproxy › a'],
    });
  });

  it('gives the error of a failed test, and the line of the test', () => {
    const error = 'Error: no tar\n    at run (chai.js:1:1)\n    at e2e/haproxy.test.ts:7:3';
    const results = [{ ...result('failed', 'b'), failureMessages: [error, error] }];
    expect(tallyVitest({ testResults: [file('failed', results)] }, '/repo').failed).toEqual([
      'e2e/haproxy.test.ts › haproxy › b\n    Error: no tar\n    at e2e/haproxy.test.ts:7:3',
    ]);
  });

  it('counts a file that does not load as a failure', () => {
    const testResults = [file('failed', []), file('failed', [result('passed', 'a')])];
    const failed = ['e2e/haproxy.test.ts', 'e2e/haproxy.test.ts'];
    expect(tallyVitest({ testResults }, '/repo')).toMatchObject({ passed: 1, failed });
  });

  it('lists a suite with a missing program once, with the reason', () => {
    const meta = { notRun: 'haproxy is not installed' };
    const results = [result('skipped', 'a', meta), result('skipped', 'b', meta)];
    const { notRun } = tallyVitest({ testResults: [file('passed', results)] }, '/repo');
    expect(notRun).toEqual(['e2e/haproxy.test.ts › haproxy (2 tests): haproxy is not installed']);
  });

  it('lists tests that are skipped, to do, or were never reached', () => {
    const results = [result('skipped', 'a'), result('todo', 'b'), result('pending', 'c')];
    const { notRun } = tallyVitest({ testResults: [file('passed', results)] }, '/repo');
    expect(notRun).toEqual([
      'e2e/haproxy.test.ts › haproxy › a (1 test): skipped, and no reason is given',
      'e2e/haproxy.test.ts › haproxy › b (1 test): marked as to do',
      'e2e/haproxy.test.ts › haproxy › c (1 test): skipped, and no reason is given',
    ]);
  });
});

describe('Playwright report', () => {
  type Annotation = { type: string; description?: string };
  const spec = (
    title: string,
    status: string,
    annotations: Annotation[] = [],
    result = status,
  ) => ({
    title,
    tests: [{ status, annotations, results: result ? [{ status: result, duration: 500 }] : [] }],
  });

  it('counts nested suites, and flaky tests as passed', () => {
    const inner = { title: 'undo', specs: [spec('b', 'unexpected'), spec('c', 'flaky')] };
    const suites = [{ title: 'edit.spec.ts', specs: [spec('a', 'expected')], suites: [inner] }];
    const tally = tallyPlaywright({ suites, errors: [] });
    expect(tally).toEqual({
      passed: 2,
      failed: ['edit.spec.ts › undo › b'],
      retried: ['edit.spec.ts › undo › c'],
      notRun: [],
      fileSeconds: new Map([['edit.spec.ts', 1.5]]),
    });
  });

  it('counts an error outside of every test', () => {
    const tally = tallyPlaywright({ suites: [], errors: [{ message: 'no server' }] });
    expect(tally).toMatchObject({ passed: 0, failed: [expect.any(String)] });
  });

  it('lists tests that were skipped or not reached', () => {
    const specs = [
      spec('a', 'skipped', [{ type: 'skip', description: 'needs a printer' }]),
      spec('b', 'skipped', [{ type: 'fixme' }]),
      spec('c', 'skipped', [{ type: 'skip' }]),
      spec('d', 'skipped', [], ''),
      spec('e', 'skipped', [], 'interrupted'),
    ];
    const { notRun } = tallyPlaywright({ suites: [{ title: 'p.spec.ts', specs }], errors: [] });
    expect(notRun).toEqual([
      'p.spec.ts › a (1 test): needs a printer',
      'p.spec.ts › b (1 test): marked as to be fixed',
      'p.spec.ts › c (1 test): skipped, and no reason is given',
      'p.spec.ts › d (1 test): the run ended before it',
      'p.spec.ts › e (1 test): the run ended before it',
    ]);
  });
});

describe('the closing lines', () => {
  const unit = { title: 'unit', outcome: 'passed', passed: 3, failed: [], notRun: [] };

  it('add up the steps', () => {
    const lint = { ...unit, title: 'lint', outcome: 'failed', passed: 1, failed: ['a', 'b'] };
    expect(closingLines([unit, lint])).toBe('Not run: nothing\n\n4 passed, 2 failed');
  });

  it('say that the page was not tested, and why', () => {
    const notRun = ['page: no browser was found'];
    const page = { title: 'page', outcome: 'not run', passed: 0, failed: [], notRun };
    expect(closingLines([unit, page]).split('\n')).toEqual([
      'Not run:',
      '- page: no browser was found',
      '',
      '3 passed, 0 failed, but the tests of “page” did not run',
    ]);
  });
});
