/** Turns one Markdown page into a page of the manual, with its header and its lists of links. */
import path from 'node:path/posix';
import { decodeHTML } from 'entities';
import { Marked, Renderer } from 'marked';
import { headingAnchor } from '../../src/format/markdown.ts';
import type { ManualSection } from '../../src/page/manual/search-index.ts';
import { embedPolicy } from './vite-csp.ts';

/** The texts around a page, by the language's tag. `other` names the other language. */
const TEXTS = {
  en: {
    manual: 'Manual',
    designer: 'Open the designer',
    pages: 'Contents',
    sections: 'On this page',
    other: '简体中文',
    search: 'Search the manual',
    nothing: 'No section has these words. Try other words.',
    offline: 'The search needs a connection to the server.',
  },
  'zh-CN': {
    manual: '手册',
    designer: '打开设计器',
    pages: '目录',
    sections: '本页内容',
    other: 'English',
    search: '搜索手册',
    nothing: '没有章节包含这些词。请更换关键词。',
    offline: '搜索需要连接到服务器。',
  },
};

export type ManualLanguage = keyof typeof TEXTS;
export interface PageGroup {
  title: string;
  pages: { title: string; path: string }[];
}

export const languageOf = (file: string): ManualLanguage =>
  file.endsWith('.zh-CN.md') ? 'zh-CN' : 'en';

/** The name of a Markdown page in the given language. */
export const pageIn = (file: string, language: ManualLanguage) =>
  file.replace(/(?:\.zh-CN)?\.md$/, language === 'en' ? '.md' : `.${language}.md`);

export const htmlFile = (file: string) => file.replace(/README/, 'index').replace(/\.md$/, '.html');

const withoutTags = (html: string) => html.replaceAll(/<[^>]*>/g, '');

/**
 * The HTML of a page's text, and its headings.
 *
 * @param hrefOf the address in the built site, or undefined
 *   if the target is not there
 */
function renderText(
  markdown: string,
  listsRules: boolean,
  hrefOf: (href: string) => string | undefined,
) {
  const headings: { depth: number; id: string; html: string }[] = [];
  const renderer = new Renderer();
  const plain = Renderer.prototype;
  renderer.heading = ({ tokens, depth }) => {
    const html = renderer.parser.parseInline(tokens);
    const anchor = headingAnchor(withoutTags(html).replaceAll(/&#?\w+;/g, '')).slice(1);
    let id = anchor;
    for (let count = 1; headings.some((each) => each.id === id); count++) id = `${anchor}-${count}`;
    headings.push({ depth, id, html });
    return `<h${depth} id="${id}">${html}</h${depth}>\n`;
  };
  renderer.link = (link) => {
    const href = hrefOf(link.href);
    if (href === undefined) return renderer.parser.parseInline(link.tokens);
    const html = plain.link.call(renderer, { ...link, href });
    return href.endsWith('.yaml') ? html.replace('<a ', '<a download ') : html;
  };
  // A picture links to itself, because a phone shows it too small to read.
  renderer.image = (image) => {
    const href = hrefOf(image.href) ?? image.href;
    return `<a href="${href}">${plain.image.call(renderer, { ...image, href })}</a>`;
  };
  // Wide tables and code scroll sideways. `tabindex` lets the keyboard scroll them.
  renderer.table = (table) =>
    `<div class="table" tabindex="0">${plain.table.call(renderer, table)}</div>\n`;
  // A row of the list of rules ends with the rule's id, and the search leads to that row.
  renderer.tablerow = (row) => {
    const rule = /^<td>[^]*<td><code>([a-z-]+\/[a-z\d-]+)<\/code><\/td>\s*$/.exec(row.text)?.[1];
    const html = plain.tablerow.call(renderer, row);
    return listsRules && rule ? html.replace('<tr>', `<tr id="${rule}">`) : html;
  };
  renderer.code = (code) => plain.code.call(renderer, code).replace('<pre>', '<pre tabindex="0">');
  return {
    text: new Marked().setOptions({ renderer }).parse(markdown, { async: false }),
    headings,
  };
}

/**
 * The sections of a built page as plain text, for the search.
 *
 * @param address relative to the manual's folder
 */
export function searchableSections(address: string, page: string): ManualSection[] {
  const main = page.slice(page.indexOf('<main>'), page.indexOf('</main>'));
  const plain = (html = '') => decodeHTML(withoutTags(html)).replaceAll(/\s+/g, ' ').trim();
  const parts = [...main.matchAll(/<h\d id="(.*?)">(.*?)<\/h\d>([^]*?)(?=<h\d |$)/g)];
  const rules = [...main.matchAll(/<tr id="(.*?)">([^]*?)<\/td>([^]*?)<\/tr>/g)].map(
    ([, id = '', title, text]) => ({
      id: `${address}#${id}`,
      page: plain(parts[0]?.[2]),
      heading: plain(title),
      text: plain(text),
      rule: id,
    }),
  );
  const sections = parts.map(([, id, heading, text]) => ({
    id: `${address}#${id}`,
    page: plain(parts[0]?.[2]),
    heading: plain(heading),
    text: plain(text),
  }));
  return [...sections, ...rules];
}

/**
 * A Markdown page as a complete HTML page. All its addresses are relative, so it works below any
 * path.
 *
 * @param builtPath the path of a file in the built site, or
 *   undefined if it is not there. Links to such a file become plain text.
 */
export function manualPage(
  file: string,
  markdown: string,
  builtPath: (file: string) => string | undefined,
  contents: Record<ManualLanguage, PageGroup[]>,
) {
  const language = languageOf(file);
  const otherLanguage = language === 'en' ? 'zh-CN' : 'en';
  const texts = TEXTS[language];
  const here = builtPath(file) ?? '';
  const to = (target: string) => path.relative(`/${path.dirname(here)}`, `/${target}`);

  // The header has the link to the other language.
  const languageLink =
    /^(?:\*\*.*\*\* · )?\[(?:English|简体中文)\].*$| · \[(?:English|简体中文)\]\(.*\)$/m;
  const { text, headings } = renderText(
    markdown.replace(languageLink, ''),
    here.includes('/rules/'),
    (href) => {
      if (/^(?:https?:|#)/.test(href)) return href;
      const [name = ''] = href.split('#');
      const target = builtPath(path.join(path.dirname(file), name));
      return target && to(target) + href.slice(name.length);
    },
  );
  const groups = contents[language].map(({ title, pages }) => {
    const links = pages.map(
      (page) =>
        `<li><a href="${to(page.path)}"${page.path === here ? ' aria-current="page"' : ''}>${page.title}</a></li>`,
    );
    return `<h2>${title}</h2>\n<ul>${links.join('')}</ul>`;
  });
  const sections = headings
    .filter(({ depth }) => depth === 2)
    .map(({ id, html }) => `<li><a href="#${id}">${withoutTags(html)}</a></li>`);

  return `<!doctype html>
<html lang="${language}" data-theme="light">
<head>
<meta charset="UTF-8">
<meta http-equiv="Content-Security-Policy" content="${embedPolicy}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="referrer" content="no-referrer">
<title>${withoutTags(headings[0]?.html ?? '')} · Quorate ${texts.manual}</title>
<link rel="icon" href="${to('favicon.svg')}">
<link rel="stylesheet" href="${to('manual/manual.css')}">
<script src="${to('manual/manual.js')}"></script>
<script defer src="${to('manual/search.js')}"></script>
</head>
<body>
<header>
<a class="home" href="${to(htmlFile(pageIn('manual/README.md', language)))}"><img src="${to('favicon.svg')}" alt="Quorate" width="22" height="22">${texts.manual}</a>
<div id="manual-search" role="search" hidden>
<input type="search" autocomplete="off" spellcheck="false" aria-label="${texts.search}" placeholder="${texts.search}" data-sections="${to(`manual/search.${language}.json`)}" data-nothing="${texts.nothing}" data-offline="${texts.offline}">
<div class="results"><ul></ul><p role="status"></p></div>
</div>
<a class="to-pages" href="#manual-pages">${texts.pages}</a>
<a href="${to(builtPath(pageIn(file, otherLanguage)) ?? '')}" lang="${otherLanguage}" hreflang="${otherLanguage}">${texts.other}</a>
<a class="designer" href="${to('')}/">${texts.designer}</a>
</header>
<main>
${text}</main>
${sections.length > 1 ? `<nav class="sections" aria-label="${texts.sections}"><h2>${texts.sections}</h2><ul>${sections.join('')}</ul></nav>` : ''}
<nav id="manual-pages" aria-label="${texts.pages}">
${groups.join('\n')}
</nav>
</body>
</html>
`;
}
