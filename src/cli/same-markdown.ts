import type { MarkedBlock } from '../picture/files/marked-blocks.ts';

/**
 * Whether a block shows the same as a new text. Formatters such as Prettier align tables and wrap
 * lines, and would otherwise undo each update.
 */
export async function showsSameMarkdown(
  { content, margin }: MarkedBlock,
  text: string,
): Promise<boolean> {
  const lines = content.split('\n');
  // A line outside the margin has left its list, quote or tab.
  if (!lines.every((line) => line.startsWith(margin) || margin.startsWith(line))) return false;
  const own = lines.map((line) => line.slice(margin.length)).join('\n');
  if (own === text) return true;
  const { marked } = await import('marked');
  const shown = (markdown: string): string =>
    marked
      .parse(markdown, { async: false })
      .split(/<\/?pre>/)
      .map((part, at) => (at % 2 === 1 ? part : part.replace(/\s+/g, ' ')))
      .join('\n');
  return shown(own) === shown(text);
}
