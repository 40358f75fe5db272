import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Plugin } from 'vite';

const PACKAGES = path.resolve(import.meta.dirname, '../../node_modules');

/**
 * The licences that Vite does not list, by their heading. The font has another licence than its
 * package, and the manual's search is bundled apart from the page.
 */
const LICENCES = {
  'Arimo (OFL-1.1)': '@expo-google-fonts/arimo/LICENSE_FONT',
  'minisearch (MIT)': 'minisearch/LICENSE.txt',
};

/** Adds `LICENCES` to Vite's list of licences. */
export function otherLicences(fileName: string): Plugin {
  return {
    name: 'other-licences',
    apply: 'build',
    writeBundle({ dir = '' }) {
      const file = path.join(dir, fileName);
      const added = Object.entries(LICENCES).map(
        ([title, source]) => `## ${title}\n\n${readFileSync(path.join(PACKAGES, source), 'utf8')}`,
      );
      writeFileSync(file, [readFileSync(file, 'utf8'), ...added].join('\n'));
    },
  };
}
