import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';

const FONT_LICENCE = '../../node_modules/@expo-google-fonts/arimo/LICENSE_FONT';

/**
 * Adds the licence of the font, which is not the one of its package.
 *
 * @param {string} fileName
 * @returns {import('vite').Plugin}
 */
export function fontLicence(fileName) {
  return {
    name: 'font-licence',
    apply: 'build',
    writeBundle({ dir = '' }) {
      const file = path.join(dir, fileName);
      const licences = readFileSync(file, 'utf8');
      const font = readFileSync(path.resolve(import.meta.dirname, FONT_LICENCE), 'utf8');
      writeFileSync(file, `${licences}\n## Arimo (OFL-1.1)\n\n${font}`);
    },
  };
}
