import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { marked } from 'marked';
import { generateFiles } from './rule-files.mjs';

/** The designer's code imports these files. Git ignores them. */
const EXAMPLES = path.resolve(import.meta.dirname, '../../src/page/features/rules/examples');

const STYLE =
  'body{max-width:50rem;margin:2rem auto;padding:0 1rem;font:1rem/1.5 system-ui,sans-serif}' +
  'img{max-width:100%;height:auto}table{border-collapse:collapse}td,th{padding:.25rem .5rem;border:1px solid #8886;text-align:left}';

/** @param {string} file */
const htmlFile = (file) => file.replace(/README/, 'index').replace(/\.md$/, '.html');

/**
 * A Markdown page as HTML. Its links lead to HTML pages.
 *
 * @param {string} file
 * @param {string} markdown
 */
function htmlPage(file, markdown) {
  const body = marked
    .parse(markdown, { async: false })
    .replaceAll(/(?<=href=")(?!https?:)[^"]*\.md(?=")/g, htmlFile);
  const title = /<h1>(.*?)<\/h1>/.exec(body)?.[1] ?? '';
  const language = /\.([\w-]+)\.md$/.exec(file)?.[1] ?? 'en';
  return `<!doctype html>
<html lang="${language}">
<head>
<meta charset="UTF-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>${title}</title>
<style>${STYLE}</style>
</head>
<body>
${body}</body>
</html>
`;
}

/**
 * Adds files that are generated from the model and the rules: examples for the dialog of the rules,
 * a page for each rule as Markdown and HTML, and the JSON Schema of a design.
 *
 * @returns {import('vite').Plugin}
 */
export function generatedFiles() {
  let isBuild = false;
  /** @type {Map<string, string>} */
  const site = new Map();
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
      for (const [file, text] of pages) {
        site.set(file, text);
        if (file.endsWith('.md')) site.set(htmlFile(file), htmlPage(file, text));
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
