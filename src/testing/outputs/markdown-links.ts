import { marked, type Token } from 'marked';
import path from 'node:path';

/** Plain text of a heading, as a reader sees it. */
function textOf(tokens: readonly Token[]): string {
  return tokens
    .map((token) =>
      'tokens' in token && token.tokens !== undefined
        ? textOf(token.tokens)
        : 'text' in token
          ? String(token.text)
          : '',
    )
    .join('');
}

const entities: Readonly<Record<string, string>> = {
  '&amp;': '&',
  '&lt;': '<',
  '&gt;': '>',
  '&quot;': '"',
  '&#39;': "'",
  '&#91;': '[',
  '&#93;': ']',
};

/**
 * The anchors of a page on GitHub: the text of each heading in lower case, without punctuation, with
 * hyphens for spaces. Equal ones are numbered.
 */
function anchorsOf(markdown: string): ReadonlySet<string> {
  const anchors = new Set<string>();
  const seen = new Map<string, number>();
  for (const token of marked.lexer(markdown)) {
    if (token.type !== 'heading') continue;
    const text = textOf(token.tokens ?? []).replace(/&[#\w]+;/g, (each) => entities[each] ?? each);
    const plain = text
      .toLowerCase()
      .replace(/[^\p{L}\p{M}\p{Nd}\p{Pc}\- ]/gu, '')
      .replaceAll(' ', '-');
    const count = seen.get(plain) ?? 0;
    seen.set(plain, count + 1);
    anchors.add(count === 0 ? plain : `${plain}-${count}`);
  }
  return anchors;
}

/**
 * Follows the links in Markdown files to other files and headings. Returns those that lead nowhere.
 * @param files content by path, from the root of the folder that contains them
 */
export function brokenLinks(files: ReadonlyMap<string, string>): string[] {
  const anchors = new Map<string, ReadonlySet<string>>();
  const pages = [...files].filter(([name]) => name.endsWith('.md'));
  for (const [name, content] of pages) anchors.set(name, anchorsOf(content));
  return pages.flatMap(([name, content]) => {
    const broken: string[] = [];
    void marked.walkTokens(marked.lexer(content), (token) => {
      if (token.type !== 'link' || typeof token['href'] !== 'string') return;
      const href = decodeURIComponent(token['href']);
      if (/^(?:https?|mailto):/.test(href)) return;
      const [target = '', anchor] = href.split('#');
      const file = target === '' ? name : path.posix.join(path.posix.dirname(name), target);
      const isFolder = [...files.keys()].some((each) =>
        each.startsWith(`${file.replace(/\/$/, '')}/`),
      );
      const leads =
        anchor === undefined ? files.has(file) || isFolder : anchors.get(file)?.has(anchor);
      if (leads !== true) broken.push(`${name}: ${href}`);
    });
    return broken;
  });
}
