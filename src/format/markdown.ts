import { relativeUrl } from './relative-url.ts';
import type { TextSpan } from './span.ts';
import {
  joinFileLines,
  isPrintable,
  plainText,
  UnprintableError,
  plainTextUntrimmed,
} from './text.ts';

/**
 * Prints free text inside a paragraph, heading, list item or link label. It is shown unchanged, and
 * never read as Markdown, HTML, a link or mathematics. Line breaks become spaces, and direction
 * overrides become visible (see `plainText`).
 */
export function markdownText(text: string): string {
  return escapeLineStart(escapeText(plainText(text)));
}

function escapeText(plain: string): string {
  return plain
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replace(/[\\`*_[\]~|$^#]/g, '\\$&')
    // Escapes URLs and email addresses, which GFM would otherwise turn into links.
    .replaceAll('://', '\\://')
    .replace(/(www)\./gi, '$1\\.')
    .replaceAll('@', '\\@');
}

/** Escapes the start of a line that would be read as a list item or a heading's underline. */
function escapeLineStart(line: string): string {
  return line.replace(/^([+=-])/, '\\$1').replace(/^(\d+)([.)])(?=\s|$)/, '$1\\$2');
}

/** Free text, or a line in which some parts are code, links or strong. */
export type MarkdownLine = string | readonly TextSpan[];

/** Prints a paragraph. */
export function markdownLine(line: MarkdownLine): string {
  return escapeLineStart(printInline(line));
}

function printInline(line: MarkdownLine, code = markdownCode): string {
  if (typeof line === 'string') return escapeText(plainText(line));
  const printed = line.map((span, at) => {
    const next = line[at + 1];
    const [opens, closes] = [line[at - 1], next].map((other) =>
      span.strong === true && other?.strong !== true ? '**' : '',
    );
    if (span.target !== undefined)
      return `${opens}${markdownLink(span.text, span.target)}${closes}`;
    if (span.code === true) return `${opens}${code(span.text)}${closes}`;
    const text = escapeText(plainTextUntrimmed(span.text));
    // Escapes a `!` directly before a link, which would turn the link into an image.
    return `${opens}${next?.target === undefined ? text : text.replace(/!$/, '\\!')}${closes}`;
  });
  return printed.join('').trim();
}

/**
 * Replaces braces with entities, because MDX and Hugo evaluate them. Only for Markdown without code
 * spans or blocks.
 */
export function escapeBraces(markdown: string): string {
  return markdown.replaceAll('{', '&#123;').replaceAll('}', '&#125;');
}

/**
 * Prints text as a code span, delimited by more backticks than it contains in a row. An empty text
 * becomes a single space.
 */
export function markdownCode(text: string): string {
  const plain = plainText(text);
  if (plain === '') return '` `';
  const fence = '`'.repeat(longestBacktickRun(plain) + 1);
  const pad = plain.startsWith('`') || plain.endsWith('`') ? ' ' : '';
  return `${fence}${pad}${plain}${pad}${fence}`;
}

/**
 * Prints a fenced block. The fence is longer than any run of backticks inside, so no line can close
 * it.
 * @param content LF-separated, tabs are kept
 * @param language letters, digits and hyphens, or empty
 * @throws UnprintableError for a control or invisible character other than LF and tab
 */
export function markdownFence(content: string, language = ''): string {
  if (!isPrintable(content.replace(/[\n\t]/g, ''))) {
    throw new UnprintableError('markdown', content, 'a control or invisible character');
  }
  if (!/^[A-Za-z0-9-]*$/.test(language)) {
    throw new UnprintableError('markdown', language, 'not a language');
  }
  const fence = '`'.repeat(Math.max(3, longestBacktickRun(content) + 1));
  const body = content === '' || content.endsWith('\n') ? content : `${content}\n`;
  return `${fence}${language}\n${body}${fence}`;
}

function longestBacktickRun(text: string): number {
  return Math.max(0, ...(text.match(/`+/g) ?? []).map((run) => run.length));
}

/** A heading of level 1 to 6 from free text. */
export function markdownHeading(level: 1 | 2 | 3 | 4 | 5 | 6, text: MarkdownLine): string {
  return `${'#'.repeat(level)} ${printInline(text)}`;
}

/**
 * Prints a link. Only `http`, `https` and `mailto` addresses, paths within the bundle and fragments
 * are linked. For any other target, only the label is printed.
 */
export function markdownLink(label: string, target: string): string {
  const url = plainText(target);
  const scheme = /^([A-Za-z][A-Za-z0-9+.-]*):/.exec(url)?.[1]?.toLowerCase();
  const allowed = scheme === undefined ? !url.startsWith('//') : /^(?:https?|mailto)$/.test(scheme);
  if (url === '' || !allowed) return markdownText(label);
  // The characters to percent-encode. A `#fragment` keeps non-ASCII letters, so that it stays
  // readable.
  const others = url.startsWith('#')
    ? /[^\p{L}\p{M}\p{Nd}\p{Pc}#%-]/gu
    : /[^A-Za-z0-9._~:/?#@!$&'*+,;=%-]/gu;
  if (label === url && /^https?:\/\/[\w./-]+$/.test(url)) return `<${url}>`;
  // Writes brackets as entities, because some renderers (marked) unescape `\[` and parse the label
  // again.
  const safe = markdownText(label).replaceAll('\\[', '&#91;').replaceAll('\\]', '&#93;');
  return `[${safe}](${url.replace(others, percentEncoded)})`;
}

/**
 * Returns the link target for a heading of the same document, as GitHub names it: lower case,
 * without punctuation, spaces as hyphens. GitHub numbers equal ones, so link only to a heading that
 * is unique.
 */
export function headingAnchor(text: string): string {
  const anchor = plainText(text)
    .toLowerCase()
    .replace(/[^\p{L}\p{M}\p{Nd}\p{Pc} -]/gu, '')
    .replaceAll(' ', '-');
  return `#${anchor}`;
}

/**
 * An image with its alt text.
 * @param file relative path, see `relativeUrl`
 */
export function markdownImage(file: string, alternative: string): string {
  return escapeBraces(`!${markdownLink(alternative, relativeUrl(file))}`);
}

function percentEncoded(character: string): string {
  if (character === '(') return '%28';
  if (character === ')') return '%29';
  return encodeURIComponent(character);
}

/**
 * Prints a GFM table.
 * @throws RangeError for a row with a different number of cells than the header
 */
export function markdownTable(
  head: readonly MarkdownLine[],
  rows: readonly (readonly MarkdownLine[])[],
): string {
  for (const row of rows) {
    if (row.length !== head.length) {
      throw new RangeError(`a row of ${row.length} cells in a table of ${head.length}`);
    }
  }
  const printRow = (cells: readonly MarkdownLine[]): string =>
    `| ${cells.map((cell) => escapeLineStart(printInline(cell, codeSpanInTable))).join(' | ')} |`;
  return [printRow(head), `|${' --- |'.repeat(head.length)}`, ...rows.map(printRow)].join('\n');
}

function codeSpanInTable(code: string): string {
  // Code with a `|` becomes HTML, because GFM splits a row at `|` even in a code span, and
  // renderers disagree about `\|`.
  if (!code.includes('|')) return markdownCode(code);
  const text = markdownText(code).replaceAll('\\\\', '&#92;').replaceAll('\\|', '&#124;');
  return `<code>${text}</code>`;
}

/** Prints a list with one line for each item. */
export function markdownList(items: readonly MarkdownLine[], numbered = false): string {
  return items
    .map((item, index) => `${numbered ? `${index + 1}.` : '-'} ${markdownLine(item)}`)
    .join('\n');
}

/** Prints a comment that readers do not see. */
export function markdownComment(text: string): string {
  return `<!-- ${plainText(text).replaceAll('>', '&gt;')} -->`;
}

/** Joins blocks to a document, with an empty line between them, ended by LF. */
export function markdownDocument(blocks: readonly string[]): string {
  return joinFileLines([blocks.join('\n\n')]);
}
