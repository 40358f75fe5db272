/**
 * Puts the page of a first visit into `index.html`, so that it appears before the program has
 * loaded. `src/page/platform/first-look` shows it.
 */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import path from 'node:path';
import react from '@vitejs/plugin-react';
import { build, type Rolldown, type Plugin } from 'vite';
import type { Prerendered } from '../../src/page/app/prerender.tsx';
import { classicScript } from './classic-script.ts';
import { drawnIcons } from './vite-icons.ts';
import { pageTexts } from './vite-page-texts.ts';

const ROOT = path.resolve(import.meta.dirname, '../..');
const SCRIPT = 'first-look.js';
const MINUTES = 60_000;

/** Comments of React, and attributes that only programs and screen readers read. */
const UNSEEN =
  /<!--.*?-->| (?:id|role="button"|title|tabindex|data-testid|aria-(?:label|labelledby|controls|keyshortcuts|live|atomic|relevant))(?:="[^"]*")?(?=[ />])/g;

/** The pages in each language, for wide and for narrow windows. */
async function firstPages() {
  // In `node_modules`, where the built module finds its packages.
  const folder = mkdtempSync(path.join(ROOT, 'node_modules/.prerender-'));
  try {
    await build({
      root: ROOT,
      configFile: false,
      publicDir: false,
      logLevel: 'error',
      plugins: [react(), drawnIcons(), pageTexts()],
      // Bundled, so that its icons are drawn as in the program.
      ssr: { noExternal: ['lucide-react'] },
      build: {
        ssr: 'src/page/app/prerender.tsx',
        outDir: folder,
        rolldownOptions: { output: { entryFileNames: 'prerender.mjs' } },
      },
    });
    const printed = execFileSync(
      process.execPath,
      [path.join(ROOT, 'tools/build/prerender.mjs'), path.join(folder, 'prerender.mjs')],
      { encoding: 'utf8', timeout: 5 * MINUTES, maxBuffer: 1e8 },
    );
    return JSON.parse(printed) as Prerendered;
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/**
 * Replaces links to style sheets with their content, which saves a request before the first paint.
 * The links stay, disabled: the program looks there for what it has loaded.
 */
export function withStyles(html: string, read: (file: string) => string, more: string) {
  const styles: string[] = [];
  const linked = html.replaceAll(
    /<link rel="stylesheet"([^>]*?) href="\.\/([^"]+)">/g,
    (_, others, file) => {
      styles.push(read(file));
      return `<link rel="stylesheet" disabled${others} href="./${file}">`;
    },
  );
  return linked.replace(
    '</head>',
    () => `  <style>${[...styles, more].join('\n')}</style>\n  </head>`,
  );
}

/**
 * Lets the script of the first look start the program. Otherwise, the browser would run both before
 * it paints anything. Without its priority, the script would wait until a part of the program has
 * loaded.
 */
export function withScript(html: string, script: string) {
  return html.replace(
    /<script type="module" crossorigin src="\.\/assets\/([^"]+)"><\/script>/,
    (_, program) =>
      `<script defer fetchpriority="high" src="./${script}" data-program="./${program}"></script>\n` +
      `    <link rel="modulepreload" crossorigin href="./assets/${program}">`,
  );
}

function script(bundle: Rolldown.OutputBundle) {
  const found = Object.values(bundle).find(
    (output) => output.type === 'asset' && output.names.includes(SCRIPT),
  );
  if (found === undefined) throw new Error(`${SCRIPT} is not in the build`);
  return found.fileName;
}

function templates(pages: Prerendered['pages']) {
  return pages
    .map(
      ({ language, media, html }) =>
        `<template lang="${language}" data-for="${media.replaceAll('<', '&lt;')}">${html.replaceAll(UNSEEN, '')}</template>`,
    )
    .join('\n');
}

export function firstLookPlugin(page: string): Plugin {
  let prerendered: Promise<Prerendered>;
  return {
    name: 'first-look',
    apply: 'build',
    async buildStart() {
      prerendered = firstPages();
      // Awaited only at the end.
      prerendered.catch(() => undefined);
      this.emitFile({
        type: 'asset',
        name: SCRIPT,
        source: await classicScript('src/page/platform/first-look/show.ts'),
      });
    },
    transformIndexHtml: {
      order: 'post',
      async handler(html, { filename, bundle = {} }) {
        if (path.basename(filename) !== page) return html;
        const source = (file: string) => {
          const asset = bundle[file];
          if (asset?.type !== 'asset') throw new Error(`${file} is not in the build`);
          return String(asset.source);
        };
        const { pages, styles } = await prerendered;
        return withScript(withStyles(html, source, styles), script(bundle)).replace(
          '</body>',
          () => `${templates(pages)}\n  </body>`,
        );
      },
    },
  };
}
