import { asciidocTable } from '../../format/asciidoc.ts';
import {
  markdownComment,
  markdownDocument,
  markdownFence,
  markdownHeading,
  markdownImage,
  markdownLine,
  markdownList,
  markdownTable,
  withoutBraces,
} from '../../format/markdown.ts';
import { renderMessage, verbatim, type Language } from '../../design/model/message.ts';
import { blocksOf, type Block, type BlockPart, type TableBlock } from './block.ts';
import { spansOf, strongText, type Inline } from './inline.ts';

/** Prints a report as Markdown. */
export function printMarkdown(report: BlockPart, language: Language): string {
  const line = (text: Inline) => spansOf(text, language);
  /** Pictures in the file come at its end, out of the way of people who read the text. */
  const embedded: string[] = [];
  const print = (block: Block): readonly string[] => {
    switch (block.kind) {
      case 'heading':
        return [markdownHeading(block.level, line(block.text))];
      case 'paragraph':
        return [markdownLine(line(block.text))];
      case 'warning':
        return [`> ${markdownLine(line(strongText(block.text)))}`];
      case 'list':
        return [markdownList(block.items.map(line), block.numbered)];
      case 'table': {
        const rows = block.rows.map((row) => row.map(line));
        const head = block.head.length > 0 ? block.head.map(line) : (rows[0] ?? []).map(() => '');
        return [markdownTable(head, rows)];
      }
      case 'code':
        return [markdownFence(block.text, block.syntax)];
      case 'comment':
        return [markdownComment(block.text)];
      case 'picture': {
        const alternative = renderMessage(verbatim(block.alternative), language);
        if (!block.source.startsWith('data:')) return [markdownImage(block.source, alternative)];
        const name = embedded.length === 0 ? 'picture' : `picture-${embedded.length + 1}`;
        embedded.push(`[${name}]: ${block.source}`);
        return [`![${markdownLine(alternative)}][${name}]`];
      }
      case 'group': {
        if (block.title === undefined) return block.blocks.flatMap(print);
        const number = block.number === undefined ? '' : `${block.number}. `;
        return [`${number}${markdownLine(line(block.title))}`, ...block.blocks.flatMap(print)];
      }
    }
  };
  return markdownDocument([...blocksOf(report).flatMap(print), ...embedded]);
}

/** Like {@link printMarkdown}, for a report without code. Hugo would run what is in braces. */
export function printForHugo(report: BlockPart, language: Language): string {
  return withoutBraces(printMarkdown(report, language));
}

/** A table for a page of a site. MDX and Hugo would run what is in braces. */
export function tableForPage(
  format: 'markdown' | 'hugo' | 'asciidoc',
  { head, rows }: TableBlock<string>,
): string {
  return `${format === 'asciidoc' ? asciidocTable(head, rows) : withoutBraces(markdownTable(head, rows))}\n`;
}
