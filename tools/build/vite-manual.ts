/** Builds the guides, the reference and the changelog into static pages in `manual/`. */
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { marked, type Tokens } from 'marked';
import { lookup } from 'mrmime';
import type { Plugin } from 'vite';
import { classicScript } from './classic-script.ts';
import {
  htmlFile,
  languageOf,
  manualPage,
  pageIn,
  searchableSections,
  type PageGroup,
  type ManualLanguage,
} from './manual-page.ts';

const ROOT = path.resolve(import.meta.dirname, '../..');
const STYLES = ['src/page/ui/theme.css', 'src/page/manual/manual.css'];
const PAGE = /^(?:CHANGELOG|docs\/(?:reference\/|rules\/)?[\w-]+)(?:\.zh-CN)?\.md$/;
/** Pictures, example designs and configs for hosting. They are copied if a page refers to them. */
const ATTACHMENT = /^docs\/.*\.(?:svg|webp|png|yaml)$|^deploy\//;

const read = (file: string) => readFileSync(path.join(ROOT, file), 'utf8');

const manualPath = (file: string) => `manual/${htmlFile(file.replace(/^docs\//, ''))}`;

/** The tables of a page that have a link to another page at the start of each row. */
function tablesOfPages(file: string): PageGroup[] {
  return marked.lexer(read(file)).flatMap((token) => {
    if (token.type !== 'table') return [];
    const { header, rows } = token as Tokens.Table;
    const links = rows.map(([cell]) => cell?.tokens[0]).filter((first) => first?.type === 'link');
    const pages = links.map((link) => {
      const { text, href } = link as Tokens.Link;
      return { title: text, path: manualPath(path.posix.join(path.posix.dirname(file), href)) };
    });
    return links.length === rows.length ? [{ title: header[0]?.text ?? '', pages }] : [];
  });
}

/** The list of pages in each language, as the front page and the index of the reference give it. */
export function manualContents() {
  const contentsIn = (language: ManualLanguage) => {
    const reference = pageIn('docs/reference/README.md', language);
    const title = /^# (.*)/.exec(read(reference))?.[1] ?? '';
    return [
      ...tablesOfPages(pageIn('docs/README.md', language)),
      ...tablesOfPages(reference).map(({ pages }) => ({ title, pages })),
    ];
  };
  return { en: contentsIn('en'), 'zh-CN': contentsIn('zh-CN') };
}

/** The pages, their attachments and the sections for the search, by their path in the built site. */
export function manualTexts() {
  const files = new Map<string, string | Buffer>();
  const builtPath = (file: string) => {
    if (ATTACHMENT.test(file)) files.set(manualPath(file), readFileSync(path.join(ROOT, file)));
    else if (!PAGE.test(file)) return undefined;
    return manualPath(file);
  };
  const docs = readdirSync(path.join(ROOT, 'docs'), { recursive: true, encoding: 'utf8' }).map(
    (file) => `docs/${file.replaceAll('\\', '/')}`,
  );
  const contents = manualContents();
  for (const language of ['en', 'zh-CN']) {
    const pages = [...docs, 'CHANGELOG.md', 'CHANGELOG.zh-CN.md'].filter(
      (file) => PAGE.test(file) && languageOf(file) === language,
    );
    const sections = pages.flatMap((file) => {
      const page = manualPage(file, read(file), builtPath, contents);
      files.set(manualPath(file), page);
      // The lists of pages and of changes would match most queries, and answer none.
      const isList = /^(?:CHANGELOG|docs\/(?:reference\/)?README)/.test(file);
      return isList
        ? []
        : searchableSections(path.posix.relative('manual', manualPath(file)), page);
    });
    files.set(`manual/search.${language}.json`, JSON.stringify(sections));
  }
  return files;
}

/** All files of the manual, by their path in the built site. */
async function manualFiles() {
  return manualTexts()
    .set('manual/manual.css', STYLES.map(read).join('\n'))
    .set('manual/manual.js', await classicScript('src/page/manual/main.ts'))
    .set('manual/search.js', await classicScript('src/page/manual/search.ts'));
}

/** Adds the manual to the build. `vite dev` builds it again for each page that is opened. */
export function manualPlugin(): Plugin {
  return {
    name: 'manual',
    async generateBundle() {
      for (const [fileName, source] of await manualFiles()) {
        this.emitFile({ type: 'asset', fileName, source });
      }
    },
    configureServer({ middlewares }) {
      let built: ReturnType<typeof manualFiles> | undefined;
      middlewares.use('/manual', (request, response, next) => {
        const { pathname } = new URL(request.url ?? '/', 'http://localhost');
        const name = `manual${pathname.replace(/\/$/, '/index.html')}`;
        if (built === undefined || name.endsWith('.html')) built = manualFiles();
        built.then((files) => {
          response.writeHead(files.has(name) ? 200 : 404, {
            'content-type': lookup(name) ?? 'text/plain',
          });
          return response.end(files.get(name));
        }, next);
      });
    },
  };
}
