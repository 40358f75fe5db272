import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';

const HEADING = /^## elkjs .*$/m;
const SOURCE = 'The source code is available under this licence: https://github.com/kieler/elkjs';

const FONT_LICENCE = '../../node_modules/@expo-google-fonts/arimo/LICENSE_FONT';

/**
 * Adds to the licences where the source code of elkjs is, as the Eclipse Public License demands,
 * and the licence of the font, which is not the one of its package.
 *
 * @param {string} fileName
 * @returns {import('vite').Plugin}
 */
export function sourceOfElk(fileName) {
  return {
    name: 'source-of-elk',
    apply: 'build',
    writeBundle({ dir = '' }) {
      const file = path.join(dir, fileName);
      const licences = readFileSync(file, 'utf8');
      if (!HEADING.test(licences)) this.error(`${fileName} has no licence of elkjs`);
      const font = readFileSync(path.resolve(import.meta.dirname, FONT_LICENCE), 'utf8');
      const withSource = licences.replace(HEADING, `$&\n\n${SOURCE}`);
      writeFileSync(file, `${withSource}\n## Arimo (OFL-1.1)\n\n${font}`);
    },
  };
}
