/**
 * What `npm test` and `npm run test:deep` run. Together, they run every test once, and so does
 * `npm test -- --all`.
 */
import path from 'node:path';
import { labProblem } from '../lab/lab-problem.ts';
import { findTestBrowser } from './browser.ts';
import { RESULTS } from './run-step.ts';
import { missingCondaPackages, missingPackages, which } from './tools.ts';

export interface SuiteStep {
  title: string;
  /** In package.json. */
  script: string;
  /** A preparation is not counted. */
  kind: 'check' | 'preparation' | 'vitest' | 'playwright';
  /** JSON file that the run writes. */
  report?: string;
  args?: readonly string[];
  needsBuild?: boolean;
  /** Why it cannot run. */
  blocked?: () => string | null;
}

interface Suite {
  /** What it installs, and how long it takes. */
  announcement: string;
  /** One after the other. The rows of a phase run side by side, and the steps of a row in turn. */
  phases: readonly (readonly (readonly SuiteStep[])[])[];
}

const check = (title: string, script: string): SuiteStep => ({ title, script, kind: 'check' });

function vitest(title: string, script: string): SuiteStep {
  const report = path.join(RESULTS, `${title.replaceAll(' ', '-')}.json`);
  // Relative paths, because the folder's name can have spaces or signs that cmd.exe interprets.
  const args = [
    '--reporter=default',
    '--reporter=./tools/check/timed-json-reporter.ts',
    `--outputFile.json=${path.relative(path.dirname(RESULTS), report)}`,
    '--allowOnly=false',
  ];
  return { title, script, kind: 'vitest', report, args };
}

function playwright(title: string, project: string): SuiteStep {
  return {
    title,
    script: 'test:e2e',
    kind: 'playwright',
    report: path.join(RESULTS, 'e2e.json'),
    args: ['--forbid-only', `--project=${project}`],
    needsBuild: true,
    blocked: () => {
      const browser = findTestBrowser();
      return 'missing' in browser ? browser.missing : null;
    },
  };
}

const build = check('build', 'build');

export function quickSuite(): Suite {
  const browser: SuiteStep = {
    title: 'look for a browser',
    script: 'setup:tools',
    kind: 'preparation',
    args: ['--browser'],
  };
  const others = [
    build,
    browser,
    playwright('page', 'main-job'),
    { ...vitest('program', 'test:program'), needsBuild: true },
    check('types', 'types'),
    check('lint', 'lint'),
    check('format', 'format:check'),
  ];
  return {
    announcement:
      'This takes about 5 minutes on two cores. Without Chromium, Chrome or Edge, it tries to install Chromium.\n' +
      '`npm run test:deep` runs the other tests.',
    phases: [[[vitest('unit', 'test:quick')], others]],
  };
}

export function deepSuite(): Suite {
  const tests = [
    build,
    check('expressions', 'lint:expressions'),
    check('layers', 'deps'),
    check('translations', 'translations'),
    vitest('other unit tests', 'test:slow'),
    { ...vitest('command line', 'test:cli'), needsBuild: true },
    { ...vitest('real programs', 'test:configs'), needsBuild: true },
    { ...vitest('other browsers', 'test:browsers'), needsBuild: true },
    playwright('page, long tests', 'page'),
  ];
  /** The lab takes long, and mostly waits. */
  const lab: readonly SuiteStep[] = [
    { title: 'lab tools', script: 'lab:tools', kind: 'preparation' },
    vitest('kubeadm', 'test:kubeadm'),
    { ...check('lab', 'test:lab'), blocked: labProblem },
  ];
  const packages = missingPackages();
  const announcement = [
    'This takes about an hour on two cores, and needs Linux and root for some tests.',
    packages.length === 0
      ? 'All Debian packages that the tests need are installed.'
      : `On Debian and Ubuntu, it first installs these packages, in about 2 minutes: ${packages.join(' ')}.`,
    ...missingCondaPackages().map(
      (name) => `If micromamba is installed, it gets ${name} from conda-forge.`,
    ),
    which('go') === null
      ? 'Go is not installed, so a stand-in plays kube-apiserver, and kubeadm reads no file.'
      : 'The first run downloads and compiles kubeadm, kubectl and etcd with Go. That takes about 5 minutes more.',
    'It installs Chromium if there is none. With QUORATE_NO_INSTALL=1, it installs no package.',
  ].join('\n');
  return {
    announcement,
    phases: [[[{ title: 'programs', script: 'setup:tools', kind: 'preparation' }]], [tests, lab]],
  };
}

/** The steps of both suites. `test.ts` runs their common build once. */
export function wholeSuite(): Suite {
  const deep = deepSuite();
  return { ...deep, phases: [...quickSuite().phases, ...deep.phases] };
}
