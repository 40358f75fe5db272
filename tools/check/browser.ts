import path from 'node:path';
import { chromium } from '@playwright/test';
import { isExecutable, commandOutput, which } from './tools.ts';

/** Name of the Debian package and its program. */
const HEADLESS_SHELL = 'chromium-headless-shell';
const BROWSERS_ON_PATH = [
  'chromium',
  'chromium-browser',
  'google-chrome',
  'google-chrome-stable',
  'microsoft-edge',
  HEADLESS_SHELL,
];

/** The browsers of macOS and Windows, which are not on the PATH. */
function installedBrowsers() {
  const onMac = ['Chromium', 'Google Chrome', 'Microsoft Edge'].map(
    (name) => `/Applications/${name}.app/Contents/MacOS/${name}`,
  );
  const onWindows = ['ProgramFiles', 'ProgramFiles(x86)', 'LOCALAPPDATA']
    .flatMap((variable) => process.env[variable] ?? [])
    .flatMap((folder) => [
      path.join(folder, 'Chromium/Application/chrome.exe'),
      path.join(folder, 'Google/Chrome/Application/chrome.exe'),
      path.join(folder, 'Microsoft/Edge/Application/msedge.exe'),
    ]);
  return [...onMac, ...onWindows];
}

/**
 * Whether a browser starts. A downloaded one may lack system libraries, and the one on the PATH may
 * only print which package to install.
 */
function starts(executable: string) {
  if (!isExecutable(executable)) return false;
  return process.platform !== 'linux' || commandOutput(executable, ['--version']) !== null;
}

/**
 * Finds a complete Chromium, as users have it: the one in `QUORATE_CHROMIUM`, or Playwright's own,
 * or an installed Chromium, Chrome or Edge.
 */
export function findBrowser(): { path: string } | { missing: string } {
  const named = process.env['QUORATE_CHROMIUM'];
  if (named) {
    return starts(named)
      ? { path: named }
      : {
          missing: `QUORATE_CHROMIUM=${named} does not start: set it to the path of Chromium, Chrome or Edge`,
        };
  }
  const candidates = [
    chromium.executablePath(),
    ...BROWSERS_ON_PATH.map(which),
    ...installedBrowsers(),
  ];
  const found = candidates.find((candidate) => candidate !== null && starts(candidate));
  if (found) return { path: found };
  return {
    missing:
      'no browser was found: install Chromium, Chrome or Edge, or set QUORATE_CHROMIUM to the path of one',
  };
}

/** The headless shell on the PATH, or null. */
export function findHeadlessShell() {
  const shell = which(HEADLESS_SHELL);
  return shell !== null && starts(shell) ? shell : null;
}

/**
 * Finds the browser for end-to-end tests: the one in `QUORATE_CHROMIUM`, or a headless shell, or a
 * complete Chromium. The headless shell has the same engine but no window, so each test starts much
 * faster.
 */
export function findTestBrowser(): { path: string } | { missing: string } {
  const shell = process.env['QUORATE_CHROMIUM'] ? null : findHeadlessShell();
  return shell === null ? findBrowser() : { path: shell };
}
