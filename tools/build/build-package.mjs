/**
 * Builds what the installed package contains. npm runs `prepare` for `npm pack` and for an
 * installation from git or from a folder, but also after `npm ci` in a checkout, which needs no
 * build. Only for the others it sets `npm_package_resolved`.
 *
 * This file and `prerender.mjs` are JavaScript, because Node strips no types below `node_modules`,
 * where npm may build the package. Vite bundles its configs with their plug-ins, which have types.
 */
import { existsSync } from 'node:fs';
import path from 'node:path';

const root = path.resolve(import.meta.dirname, '../..');

if (!existsSync(path.join(root, 'node_modules/vite'))) {
  // npm installs no development packages for a folder, nor for a global installation from git
  // (npm/cli issue 8440).
  console.error(
    'Quorate cannot be built here, because npm did not install its development packages. ' +
      'Run "npm ci && npm pack" in a clone, and install the archive.',
  );
  process.exit(1);
}

// In the CI of another project, too, a start that loads a few bytes more is no reason to fail.
delete process.env['CI'];
const { build } = await import('vite');
for (const name of ['vite.config.ts', 'tools/build/vite.cli.config.ts']) {
  await build({ root, configFile: path.join(root, name), logLevel: 'warn' });
}
