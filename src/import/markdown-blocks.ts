/** A fenced block of a Markdown page. */
export interface CodeBlock {
  readonly text: string;
  /** Its first line without the fence, from 1. */
  readonly line: number;
  /** The nearest heading above, as plain text. Empty if there is none. */
  readonly heading: string;
  readonly mermaid: boolean;
  /**
   * The `<!-- quorate… -->` comment with an embedded design after the block. Empty if there is
   * none.
   */
  readonly design: string;
}

/** The maximum length of a line that is tested for a heading or a Hugo shortcode. */
const longestLine = 1_000;

/**
 * The Mermaid blocks of a Markdown page: fences whose first word is `mermaid`, in any case and also
 * as `{mermaid}`, the `::: mermaid` of Azure DevOps, and Hugo's `{{< mermaid >}}` shortcode.
 */
export function mermaidBlocks(page: string): CodeBlock[] {
  return codeBlocks(page).filter(({ mermaid }) => mermaid);
}

/**
 * The text between fences of three or more backticks or tildes. As in Markdown, an unclosed fence
 * ends with the page.
 */
export function codeBlocks(page: string): CodeBlock[] {
  const lines = page.replace(/\r\n?/g, '\n').split('\n');
  const blocks: CodeBlock[] = [];
  let heading = '';
  for (let at = 0; at < lines.length; at += 1) {
    const line = lines[at] ?? '';
    heading = headingOf(line, lines[at + 1]) ?? heading;
    const end = findCodeBlockEnd(lines, at);
    if (end === undefined) continue;
    const inside = lines.slice(at + 1, end.at);
    const text = end.quoted ? inside.map(stripBlockQuotePrefix) : inside;
    const design = end.mermaid ? designCommentAfter(lines, end.at) : '';
    blocks.push({
      text: `${text.join('\n')}\n`,
      line: at + 2,
      heading,
      mermaid: end.mermaid,
      design,
    });
    at = end.at;
  }
  return blocks;
}

interface BlockEnd {
  readonly at: number;
  readonly mermaid: boolean;
  readonly quoted: boolean;
}

/** Returns the end of the block that starts on a line. Undefined if none starts there. */
function findCodeBlockEnd(lines: readonly string[], at: number): BlockEnd | undefined {
  const line = lines[at] ?? '';
  const shortcode =
    line.length <= longestLine && /^\s*\{\{[<%]\s*mermaid\b[^}]*[>%]\}\}\s*$/.test(line);
  const unquoted = stripBlockQuotePrefix(line);
  const [, mark = '', info = ''] =
    /^(`{3,}(?!`)|~{3,}(?!~)|:{3,}(?=[ \t]*mermaid\b))(.*)$/.exec(
      unquoted.replace(/^(?:[-*+]|\d{1,9}[.)])[ \t]+/, ''),
    ) ?? [];
  if (!shortcode && mark === '') return undefined;
  // With another backtick in the line, it is a code span.
  if (mark.startsWith('`') && info.includes('`')) return undefined;
  const isClosingFence = (text: string): boolean => {
    if (shortcode) return /^\s*\{\{[<%]\s*\/\s*mermaid\s*[>%]\}\}\s*$/.test(text);
    const inner = stripBlockQuotePrefix(text).trimEnd();
    return inner.length >= mark.length && inner === (mark[0] ?? '').repeat(inner.length);
  };
  let end = at + 1;
  while (end < lines.length && !isClosingFence(lines[end] ?? '')) end += 1;
  return {
    at: end,
    mermaid: shortcode || /^[ \t]*\{?\.?mermaid\b/i.test(info),
    quoted: /^[ \t]*>/.test(line),
  };
}

/**
 * Returns the `<!-- quorate… -->` comment that follows the block ending at `end`, after at most one
 * empty line.
 */
function designCommentAfter(lines: readonly string[], end: number): string {
  const first = stripBlockQuotePrefix(lines[end + 1] ?? '').trim() === '' ? end + 2 : end + 1;
  if (!/^[ \t>]*<!--[ \t]*quorate\d/.test(lines[first]?.slice(0, longestLine) ?? '')) return '';
  let last = first;
  while (last < lines.length && !(lines[last] ?? '').includes('-->')) last += 1;
  return `${lines.slice(first, last).join('\n')}\n`;
}

/** Removes indentation and block quote markers (`>`) from the start of a line. */
function stripBlockQuotePrefix(line: string): string {
  return line.replace(/^[ \t>]+/, '');
}

/** Returns the text of a heading (`# Title`, or underlined). Undefined for any other line. */
function headingOf(line: string, next: string | undefined): string | undefined {
  if (line.length > longestLine) return undefined;
  const marked = /^ {0,3}#{1,6}[ \t](.*)$/.exec(line)?.[1]?.trim();
  if (marked !== undefined) return stripMarkdown(marked.replace(/(?<![ \t])[ \t]+#+$/, ''));
  const underlined =
    /^ {0,3}(?:=+|-{2,})[ \t]*$/.test(next?.slice(0, longestLine) ?? '') &&
    /^ {0,3}[^\s#>`~-]/.test(line);
  return underlined ? stripMarkdown(line) : undefined;
}

function stripMarkdown(text: string): string {
  return text
    .replace(/!?\[([^[\]]*)\]\([^()]*\)/g, '$1')
    .replace(/[*_`]+/g, '')
    .trim();
}
