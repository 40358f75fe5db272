/**
 * `npm start` builds the designer if the sources are newer than the last build, serves it on this
 * computer only, and opens it in the browser if there is a screen.
 * `npm start -- --port 8080` chooses the port.
 */
import { readdirSync, statSync } from 'node:fs';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { build, preview } from 'vite';
import { removeServiceWorker } from './build/vite-no-worker.ts';

const ROOT = path.resolve(import.meta.dirname, '..');
const BUILT = path.join(ROOT, 'dist', 'index.html');
const SOURCES = [
  'src',
  'public',
  'tools',
  'docs',
  'README.md',
  'README.zh-CN.md',
  'CHANGELOG.md',
  'CHANGELOG.zh-CN.md',
  'index.html',
  'embed.html',
  'vite.config.ts',
  'package-lock.json',
];

/** Time of the newest change at or below a path, in milliseconds; 0 when there is none. */
function newest(file: string): number {
  const stat = statSync(file, { throwIfNoEntry: false });
  if (!stat) return 0;
  if (!stat.isDirectory()) return stat.mtimeMs;
  return Math.max(stat.mtimeMs, ...readdirSync(file).map((name) => newest(path.join(file, name))));
}

function hasScreen() {
  if (process.env['CI']) return false;
  if (process.platform !== 'linux') return true;
  return Boolean(process.env['DISPLAY'] ?? process.env['WAYLAND_DISPLAY']);
}

/** Ends the program with `message`, and with the exit status for wrong usage. */
function refuse(message: string): never {
  console.error(message);
  process.exit(2);
}

/** The number after `--port`, or undefined without that option. */
function chosenPort() {
  const usage = 'npm start takes only a port from 1 to 65535. Example: npm start -- --port 8080';
  try {
    const { port } = parseArgs({ options: { port: { type: 'string' } } }).values;
    if (port === undefined) return undefined;
    return /^[1-9]\d*$/.test(port) && Number(port) <= 65_535 ? Number(port) : refuse(usage);
  } catch {
    return refuse(usage);
  }
}

const port = chosenPort();
const sourcesChanged = Math.max(...SOURCES.map((name) => newest(path.join(ROOT, name))));
if (newest(BUILT) < sourcesChanged) {
  console.log('Building the designer …');
  await build({ root: ROOT, logLevel: 'warn' });
}

const server = await preview({
  root: ROOT,
  plugins: [removeServiceWorker()],
  preview: { open: hasScreen(), ...(port !== undefined && { port, strictPort: true }) },
}).catch((error: Error) => refuse(`Quorate cannot start: ${error.message}`));
const [address = ''] = server.resolvedUrls?.local ?? [];
const usual = `http://localhost:${server.config.preview.port}/`;
if (port === undefined && address !== usual) {
  console.log(
    `Each port has its own saved designs. Designs that you saved at ${usual} appear only there.\n` +
      'If Quorate already runs there, open that address. Otherwise stop the program on that port, and run npm start again.',
  );
}
console.log(`Quorate is ready: ${address}\nPress Ctrl+C to stop.`);
