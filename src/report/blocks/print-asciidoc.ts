import type { Language } from '../../design/model/message.ts';
import {
  asciidocEmbeddedImage,
  asciidocHeading,
  asciidocLine,
  asciidocParagraph,
  asciidocTable,
} from '../../format/asciidoc.ts';
import { flattenBlocks, type Block, type BlockPart } from './block.ts';
import { plainInline, renderTextSpans, type Inline } from './inline.ts';

/**
 * Prints a report as AsciiDoc. Supports only the blocks of a `DesignPage`, with the picture as a
 * `data:` URL.
 */
export function printAsciidoc(report: BlockPart, language: Language): string {
  const spans = (text: Inline) => renderTextSpans(text, language);
  const toPlainText = (text: Inline): string => plainInline(text, language);
  const print = (block: Block): string | readonly string[] => {
    switch (block.kind) {
      case 'heading':
        return asciidocHeading(block.level, toPlainText(block.text));
      case 'paragraph':
        return asciidocParagraph(spans(block.text));
      case 'list':
        return block.items.map((item) => `* ${asciidocLine(spans(item))}`).join('\n');
      case 'table':
        return asciidocTable(
          block.head.map(toPlainText),
          block.rows.map((row) => row.map(toPlainText)),
        );
      case 'picture':
        return asciidocEmbeddedImage(block.source, toPlainText(block.alternative));
      default:
        return [];
    }
  };
  return `${flattenBlocks(report).flatMap(print).join('\n\n')}\n`;
}
