import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Plugin } from 'vite';
import { htmlFile, manualPage } from './manual-page.ts';
import { generateFiles } from './rule-files.ts';
import { manualContents } from './vite-manual.ts';

/** The designer's code imports these files. Git ignores them. */
const EXAMPLES = path.resolve(import.meta.dirname, '../../src/page/features/rules/examples');

/**
 * Adds files that are generated from the model and the rules: examples for the dialog of the rules,
 * a page for each rule as Markdown and HTML, and the JSON Schema of a design.
 */
export function generatedFiles(): Plugin {
  let isBuild = false;
  const site = new Map<string, string>();
  return {
    name: 'generated-files',
    configResolved({ command }) {
      isBuild = command === 'build';
    },
    async buildStart() {
      // `vite dev` starts faster with the examples of the last build.
      if (!isBuild && existsSync(EXAMPLES)) return;
      const { pages, examples, schema } = await generateFiles();
      mkdirSync(EXAMPLES, { recursive: true });
      for (const [group, text] of examples) {
        const file = path.join(EXAMPLES, `${group}.json`);
        // Unchanged files keep their time, by which `npm start` sees whether to build again.
        if (!existsSync(file) || readFileSync(file, 'utf8') !== text) writeFileSync(file, text);
      }
      site.set(...schema);
      const contents = manualContents();
      for (const [file, text] of pages) {
        site.set(file, text);
        if (file.endsWith('.md'))
          site.set(htmlFile(file), manualPage(file, text, htmlFile, contents));
      }
    },
    writeBundle({ dir = '' }) {
      for (const [name, text] of site) {
        const file = path.join(dir, name);
        mkdirSync(path.dirname(file), { recursive: true });
        writeFileSync(file, text);
      }
    },
  };
}
