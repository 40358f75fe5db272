import type { MarkedBlock } from '../../picture/files/marked-blocks.ts';

/**
 * Whether a block's content renders to the same HTML as `text`. Exact comparison would fail after a
 * formatter such as Prettier has aligned tables or wrapped lines.
 */
export async function rendersToSameHtml(
  { content, margin }: MarkedBlock,
  text: string,
): Promise<boolean> {
  const lines = content.split('\n');
  // Every line must keep the block's `margin`, or it falls out of the surrounding list, quote or
  // tab.
  if (!lines.every((line) => line.startsWith(margin) || margin.startsWith(line))) return false;
  const own = lines.map((line) => line.slice(margin.length)).join('\n');
  if (own === text) return true;
  const { marked } = await import('marked');
  const toNormalizedHtml = (markdown: string): string =>
    marked
      .parse(markdown, { async: false })
      .split(/<\/?pre>/)
      .map((part, at) => (at % 2 === 1 ? part : part.replace(/\s+/g, ' ')))
      .join('\n');
  return toNormalizedHtml(own) === toNormalizedHtml(text);
}
