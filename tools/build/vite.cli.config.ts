import { chmod } from 'node:fs/promises';
import path from 'node:path';
import { defineConfig, type Plugin } from 'vite';

/** Makes the built file executable, as `npx quorate` requires. */
function executable(): Plugin {
  return {
    name: 'executable',
    async writeBundle({ dir }, bundle) {
      for (const output of Object.values(bundle)) {
        if (output.type === 'chunk' && output.isEntry && dir) {
          await chmod(path.join(dir, output.fileName), 0o755);
        }
      }
    },
  };
}

/**
 * Builds the command line for Node, with almost all packages inside. It starts faster, and people
 * who install it download a quarter as much: Mermaid alone brings over a hundred packages. Packages
 * with binaries or data files stay outside and are the `dependencies` in package.json.
 */
export default defineConfig({
  plugins: [executable()],
  publicDir: false,
  resolve: {
    // A package that fontkit needs reads this table from a file in Node, which a bundle lacks.
    alias: {
      '#binary-trie': path.resolve(
        import.meta.dirname,
        '../../node_modules/unicode-properties/binaryTrie.browser.js',
      ),
    },
  },
  ssr: { noExternal: true, external: ['jsdom', '@resvg/resvg-js'] },
  build: {
    ssr: 'src/cli/main.ts',
    outDir: 'dist-cli',
    target: 'node20',
    sourcemap: false,
    // Node reads short code faster, which is half the time of a small command.
    minify: true,
    license: { fileName: 'licenses.txt' },
    rolldownOptions: {
      output: {
        entryFileNames: 'quorate.js',
        codeSplitting: {
          // Node opens and links each file separately, which was a third of the time of a check.
          groups: [
            { name: 'start', tags: ['$initial'], priority: 1 },
            { name: 'check', test: /src[/\\]cli[/\\]commands[/\\]check\.ts$/ },
          ],
        },
        banner: (chunk) => (chunk.isEntry ? '#!/usr/bin/env node' : ''),
      },
    },
  },
});
