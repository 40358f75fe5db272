import type { Language } from '../../design/model/message.ts';
import {
  asciidocEmbeddedImage,
  asciidocHeading,
  asciidocLine,
  asciidocParagraph,
  asciidocTable,
} from '../../format/asciidoc.ts';
import { blocksOf, type Block, type BlockPart } from './block.ts';
import { spansOf, type Inline } from './inline.ts';

/** Prints the blocks that the page of a design has as AsciiDoc. Its picture is a `data:` address. */
export function printAsciidoc(report: BlockPart, language: Language): string {
  const spans = (text: Inline) => spansOf(text, language);
  const plain = (text: Inline): string =>
    spans(text)
      .map((span) => span.text)
      .join('');
  const print = (block: Block): string | readonly string[] => {
    switch (block.kind) {
      case 'heading':
        return asciidocHeading(block.level, plain(block.text));
      case 'paragraph':
        return asciidocParagraph(spans(block.text));
      case 'list':
        return block.items.map((item) => `* ${asciidocLine(spans(item))}`).join('\n');
      case 'table':
        return asciidocTable(
          block.head.map(plain),
          block.rows.map((row) => row.map(plain)),
        );
      case 'picture':
        return asciidocEmbeddedImage(block.source, plain(block.alternative));
      default:
        return [];
    }
  };
  return `${blocksOf(report).flatMap(print).join('\n\n')}\n`;
}
