import {
  markdownComment,
  markdownDocument,
  markdownFence,
  markdownHeading,
  markdownImage,
  markdownLine,
  markdownList,
  markdownTable,
  escapeBraces,
} from '../../format/markdown.ts';
import { renderMessage, verbatim, type Language } from '../../design/model/message.ts';
import { flattenBlocks, type Block, type BlockPart } from './block.ts';
import { renderTextSpans, strongText, type Inline } from './inline.ts';

/** Prints a report as Markdown. */
export function printMarkdown(report: BlockPart, language: Language): string {
  const toSpans = (text: Inline) => renderTextSpans(text, language);
  /**
   * Collects `data:` images as link definitions for the end of the file, to keep the text readable.
   */
  const embedded: string[] = [];
  const print = (block: Block): readonly string[] => {
    switch (block.kind) {
      case 'heading':
        return [markdownHeading(block.level, toSpans(block.text))];
      case 'paragraph':
        return [markdownLine(toSpans(block.text))];
      case 'warning':
        return [`> ${markdownLine(toSpans(strongText(block.text)))}`];
      case 'list':
        return [markdownList(block.items.map(toSpans), block.numbered)];
      case 'table': {
        const rows = block.rows.map((row) => row.map(toSpans));
        const head =
          block.head.length > 0 ? block.head.map(toSpans) : (rows[0] ?? []).map(() => '');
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
        return [`${number}${markdownLine(toSpans(block.title))}`, ...block.blocks.flatMap(print)];
      }
    }
  };
  return markdownDocument([...flattenBlocks(report).flatMap(print), ...embedded]);
}

/**
 * Like {@link printMarkdown}, but escapes braces, which Hugo would evaluate. The report must have
 * no code.
 */
export function printForHugo(report: BlockPart, language: Language): string {
  return escapeBraces(printMarkdown(report, language));
}
