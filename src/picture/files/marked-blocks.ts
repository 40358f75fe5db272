import {
  localizedTexts,
  message,
  type Localized,
  type Message,
} from '../../design/model/message.ts';

/** A block of a Markdown page that is generated from a design. */
export interface MarkedBlock {
  /** The line number of the opening marker, from 1. */
  readonly line: number;
  /** The words of its first line: a file, then options. */
  readonly words: readonly string[];
  /** What each line of its content starts with, so that it stays in the same list or quote. */
  readonly margin: string;
  /** Its current content with the margin, and with LF after each line. */
  readonly content: string;
}

export type MarkedPage =
  | { readonly ok: true; readonly blocks: readonly MarkedBlock[] }
  | { readonly ok: false; readonly line: number; readonly message: Message };

const texts = localizedTexts({
  unended: 'This block has no end marker. Add the line <!-- /quorate --> after it.',
  unbegun:
    'This end marker has no matching start marker. Remove this line, or add <!-- quorate: FILE --> before the block.',
  malformed: 'This line must be <!-- quorate: FILE [OPTIONS] -->, with nothing else on it.',
  unquoted: 'This line has an unclosed quotation mark.',
});

const begin = /^(?:<!--|\{\/\*)\s*quorate:/;
const wholeBegin = /^(?:<!--\s*quorate:\s(.*)-->|\{\/\*\s*quorate:\s(.*)\*\/\})\s*$/;
/**
 * Matches an end marker. It ignores case, because a stray end marker is the only sign of a mistyped
 * opening one.
 */
const end = /^(?:<!--\s*\/quorate\s*-->|\{\/\*\s*\/quorate\s*\*\/\})\s*$/i;
/** The maximum length of an opening marker. A longer one is reported as malformed. */
const longestMarker = 2_000;

/**
 * The marked blocks of a Markdown page: `<!-- quorate: FILE view=NAME … -->` to `<!-- /quorate
 * -->`, each alone on its line, also in lists, quotes and tabs. MDX pages have no HTML comments and
 * use `{/* … *\/}`. Markers in code are examples and do not count.
 */
export function markedBlocks(page: string): MarkedPage {
  const lines = page.split(/\r\n|\n/).map(parseMarkdownLine);
  const blocks: MarkedBlock[] = [];
  let fence = '';
  for (let at = 0; at < lines.length; at += 1) {
    const { text = '', margin = '' } = lines[at] ?? {};
    const mark = /^(`{3,}|~{3,})/.exec(text)?.[1] ?? '';
    if (fence !== '') {
      const closes = mark.startsWith(fence) && text.trim() === mark;
      if (closes) fence = '';
      continue;
    }
    if ((mark !== '' || end.test(text) || begin.test(text)) && isIndentedCode(lines, at)) continue;
    if (mark !== '') {
      fence = mark;
      continue;
    }
    const errorAtLine = (reason: Localized): MarkedPage => ({
      ok: false,
      line: at + 1,
      message: message(reason),
    });
    if (end.test(text)) return errorAtLine(texts.unbegun);
    if (!begin.test(text)) continue;
    const found = text.length > longestMarker ? null : wholeBegin.exec(text);
    const inner = (found?.[1] ?? found?.[2])?.trim();
    if (inner === undefined || /-->|\*\/\}/.test(inner)) return errorAtLine(texts.malformed);
    const words = splitQuotedWords(inner);
    if (words === undefined) return errorAtLine(texts.unquoted);
    if (words.length === 0) return errorAtLine(texts.malformed);
    const isMarker = (n: number): boolean =>
      end.test(lines[n]?.text ?? '') || begin.test(lines[n]?.text ?? '');
    let close = at + 1;
    while (close < lines.length && !isMarker(close)) close += 1;
    if (!end.test(lines[close]?.text ?? '')) return errorAtLine(texts.unended);
    const content = lines.slice(at + 1, close).map(({ whole }) => `${whole}\n`);
    blocks.push({ line: at + 1, words, margin, content: content.join('') });
    at = close;
  }
  return { ok: true, blocks };
}

/** A line of a page, with the position of its text. */
interface PlacedLine {
  readonly whole: string;
  /** Without quote marks, the sign of a list item and indentation. */
  readonly text: string;
  /** Quote marks and indentation, with spaces instead of the list marker. */
  readonly margin: string;
  /**
   * `column` is where the text starts, and `start` where the list marker starts. Neither counts `>`
   * quote marks.
   */
  readonly column: number;
  readonly start: number;
  /** Column of the content in the list item, tab or note that starts on this line. */
  readonly opens: number | undefined;
}

function parseMarkdownLine(whole: string): PlacedLine {
  const [, quotes = '', indent = '', item = ''] =
    /^((?:[ \t]*>)*)([ \t]*)((?:(?:[-*+]|\d{1,9}[.)])[ \t]+)?)/.exec(whole) ?? [];
  const text = whole.slice(quotes.length + indent.length + item.length);
  // One space after a quote mark belongs to the mark.
  const start = indentWidth(indent) - (quotes === '' ? 0 : 1);
  const column = start + item.length;
  // MkDocs tabs (`===`) and admonitions (`!!!`, `???`) indent their content by four spaces.
  const isNote = /^(?:===\+?!? "|!!! |\?\?\?\+? )/.test(text);
  return {
    whole,
    text,
    margin: `${quotes}${indent}${' '.repeat(item.length)}`,
    column,
    start,
    opens: isNote ? column + 4 : item === '' ? undefined : column,
  };
}

function indentWidth(indent: string): number {
  return indent.replaceAll('\t', '    ').length;
}

/** Whether a line is indented so far that Markdown reads it as code. */
function isIndentedCode(lines: readonly PlacedLine[], at: number): boolean {
  const { start = 0 } = lines[at] ?? {};
  let outer = start;
  for (let above = at - 1; above >= 0 && outer > 3; above -= 1) {
    const line = lines[above];
    if (line === undefined || line.text.trim() === '' || line.start >= outer) continue;
    if (line.opens !== undefined && line.opens <= start) return start - line.opens > 3;
    outer = line.start;
  }
  return start > 3;
}

/**
 * Prefixes each line of `content` with the block's `margin`, so that it stays in the marker's list,
 * quote or tab.
 */
export function prefixWithBlockMargin(
  { margin }: Pick<MarkedBlock, 'margin'>,
  content: string,
): string {
  return content.replace(/^(.*)\n/gm, (_, line: string) => `${`${margin}${line}`.trimEnd()}\n`);
}

/**
 * Returns the page with new contents in its blocks, in the order of {@link markedBlocks}.
 * Everything else stays the same byte for byte, including the kind of line ends.
 */
export function replaceBlockContents(
  page: string,
  blocks: readonly MarkedBlock[],
  contents: readonly string[],
): string {
  const ending = page.includes('\r\n') ? '\r\n' : '\n';
  // Keep each line's ending, so that joining the lines restores the page.
  const lines = page.match(/[^\n]+\n?|\n/g) ?? [];
  const parts: string[] = [];
  let from = 0;
  blocks.forEach((block, at) => {
    parts.push(...lines.slice(from, block.line), (contents[at] ?? '').replaceAll('\n', ending));
    from = block.line + (block.content.match(/\n/g)?.length ?? 0);
  });
  return [...parts, ...lines.slice(from)].join('');
}

/**
 * Words separated by spaces. Quotation marks keep words together. Undefined if one is not closed.
 */
function splitQuotedWords(text: string): string[] | undefined {
  const words: string[] = [];
  const pattern = /\s*(?:"([^"]*)"|([^\s"]+))(?=\s|$)/y;
  while (pattern.lastIndex < text.length) {
    const found = pattern.exec(text);
    if (found === null) return text.slice(pattern.lastIndex).trim() === '' ? words : undefined;
    words.push(found[1] ?? found[2] ?? '');
  }
  return words;
}
