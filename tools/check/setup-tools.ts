/**
 * Looks for the programs that the tests need and installs missing ones if possible. With
 * `--browser`, only for a Chromium. With `QUORATE_NO_INSTALL=1`, it only looks. Programs that stay missing are printed but are not an
 * error, because the tests that need them report it.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { findBrowser, findHeadlessShell, findTestBrowser } from './browser.ts';
import {
  CONDA_PREFIX,
  PROGRAM_NAMES,
  findProgram,
  missingCondaPackages,
  missingPackages,
  which,
} from './tools.ts';

const onlyBrowser = process.argv.includes('--browser');
const programs = onlyBrowser ? [] : PROGRAM_NAMES;
const MINUTES = 60_000;
const ROOT = path.resolve(import.meta.dirname, '../..');

function run(command: string, args: readonly string[]) {
  const { status, error } = spawnSync(command, args, {
    cwd: ROOT,
    stdio: ['ignore', 'inherit', 'inherit'],
    timeout: 10 * MINUTES,
  });
  if (error) console.error(`${command}: ${error.message}`);
  return status === 0;
}

/** Prefix to run a command as root without a password: nothing, sudo, or null if impossible. */
function rootPrefix() {
  if (process.getuid?.() === 0) return [];
  const sudo = which('sudo');
  if (sudo && spawnSync(sudo, ['-n', 'true'], { stdio: 'ignore' }).status === 0)
    return [sudo, '-n'];
  return null;
}

/** Chinese in screenshots needs a font; without one the tests still hold. */
function hasChineseFont() {
  if (process.platform !== 'linux') return true;
  const list = which('fc-list');
  if (!list) return existsSync('/usr/share/fonts/opentype/noto/NotoSansCJK-Regular.ttc');
  return spawnSync(list, [':lang=zh-cn'], { encoding: 'utf8' }).stdout.trim() !== '';
}

const lacksFont = () => !onlyBrowser && !hasChineseFont();

/** Ubuntu's packages of Chromium only point to a snap, which does not start in a container. */
function aptHasChromium() {
  const release = existsSync('/etc/os-release') ? readFileSync('/etc/os-release', 'utf8') : '';
  return !/^ID(_LIKE)?=.*ubuntu/m.test(release);
}

/** Any Chromium will do for the tests; with the headless shell they take half the time. */
function hasBrowser() {
  return Boolean(process.env['QUORATE_CHROMIUM']) || findHeadlessShell() !== null;
}

function aptInstall(prefix: readonly string[]) {
  const packages = new Set(onlyBrowser ? [] : missingPackages());
  if (!hasBrowser() && aptHasChromium()) packages.add('chromium-headless-shell');
  if (lacksFont()) packages.add('fonts-noto-cjk');
  if (packages.size === 0) return;
  console.log(`Installing ${[...packages].join(' ')}`);
  const script = path.join(import.meta.dirname, 'apt-install.sh');
  const [command = 'sh', ...args] = [...prefix, 'sh', script, ...packages];
  run(command, args);
}

function downloadBrowser(canInstallLibraries: boolean) {
  console.log("Downloading Playwright's Chromium");
  const cli = path.join(ROOT, 'node_modules', '@playwright', 'test', 'cli.js');
  const libraries = canInstallLibraries ? ['--with-deps'] : [];
  run(process.execPath, [cli, 'install', ...libraries, 'chromium']);
}

function condaInstall() {
  const packages = onlyBrowser ? [] : missingCondaPackages();
  const micromamba = which('micromamba');
  if (packages.length === 0 || micromamba === null) return;
  console.log(`Installing ${packages.join(' ')}`);
  const channel = ['--override-channels', '--channel', 'conda-forge'];
  run(micromamba, [
    // `create` would remove the programs that the prefix already has.
    existsSync(path.join(CONDA_PREFIX, 'conda-meta')) ? 'install' : 'create',
    '--yes',
    '--quiet',
    '--prefix',
    CONDA_PREFIX,
    ...channel,
    ...packages,
  ]);
}

function install() {
  condaInstall();
  const prefix = process.platform === 'linux' && which('apt-get') ? rootPrefix() : null;
  if (prefix) aptInstall(prefix);
  if (!process.env['QUORATE_CHROMIUM'] && 'missing' in findBrowser()) {
    downloadBrowser(prefix !== null);
  }
}

/** @returns one sentence per missing program */
function missing(): string[] {
  return [findTestBrowser(), ...programs.map((name) => findProgram(name))].flatMap((found) =>
    'missing' in found ? [found.missing] : [],
  );
}

const complete = missing().length === 0 && !lacksFont() && hasBrowser();
if (!complete && process.env['QUORATE_NO_INSTALL'] !== '1') install();

const browser = findTestBrowser();
if ('path' in browser) console.log(`browser: ${browser.path}`);
for (const name of programs) {
  const found = findProgram(name);
  if ('path' in found) console.log(`${name}: ${found.path}`);
}
for (const sentence of missing()) console.log(`MISSING ${sentence}`);
if (lacksFont())
  console.log('No Chinese font (apt-get install fonts-noto-cjk): screenshots show boxes');
