/**
 * Builds the service worker: code from src/page/platform/offline, preceded by a list of all built files
 * with their hashes.
 */
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Plugin } from 'vite';
import { classicScript } from './classic-script.ts';

const WORKER = 'service-worker.js';

/**
 * Files that the designer does not load: the manual, pages about the rules, icons for installation,
 * the schema for tools, the component for other sites, and the licences.
 */
const LEFT_OUT =
  /^(?:docs|icons|manual|schema)\/|\.map$|^(?:service-worker|quorate-diagram)\.js$|^licenses\.txt$/;

const sha256 = (content: string | Buffer) => createHash('sha256').update(content).digest('base64');

function filesIn(folder: string) {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => path.relative(folder, path.join(entry.parentPath, entry.name)))
    .map((file) => file.split(path.sep).join('/'))
    .toSorted();
}

/**
 * Writes the service worker into a built folder.
 *
 * @returns version of the build
 */
export async function writeServiceWorker(folder: string): Promise<string> {
  const code = await classicScript('src/page/platform/offline/service-worker.ts');
  const hashes = filesIn(folder)
    .filter((file) => !LEFT_OUT.test(file))
    .map((file) => [file, sha256(readFileSync(path.join(folder, file)))]);
  const version = createHash('sha256')
    .update(JSON.stringify([hashes, code]))
    .digest('hex');
  const manifest = { version: version.slice(0, 16), files: Object.fromEntries(hashes) };
  const list = `const OFFLINE_MANIFEST=${JSON.stringify(manifest)};\n`;
  writeFileSync(path.join(folder, WORKER), list + code);
  return manifest.version;
}

/** Makes a build work offline. */
export function offlinePlugin(): Plugin {
  let folder = '';

  return {
    name: 'offline',
    apply: 'build',
    configResolved({ root, build: { outDir } }) {
      folder = path.resolve(root, outDir);
    },
    writeBundle: {
      order: 'post',
      sequential: true,
      async handler() {
        await writeServiceWorker(folder);
      },
    },
  };
}
