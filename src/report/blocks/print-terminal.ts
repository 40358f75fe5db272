import { plainText } from '../../format/text.ts';
import type { Language } from '../../design/model/message.ts';
import { flattenBlocks, type Block, type BlockPart } from './block.ts';
import { renderTextSpans, type Inline } from './inline.ts';
import { textTable } from './text-table.ts';

/**
 * Prints a report for the terminal, with an empty line between blocks. Control characters and line
 * breaks in names are neutralised.
 * @param shorten applied to each line before it is rendered
 */
export function printTerminal(
  report: BlockPart,
  language: Language,
  shorten: (line: Inline) => Inline = (line) => line,
): string {
  const printLine = (text: Inline): string =>
    plainText(
      renderTextSpans(shorten(text), language)
        .map((span) => (span.code === true ? `\`${span.text}\`` : span.text))
        .join(''),
    );
  const print = (block: Block): readonly string[] => {
    switch (block.kind) {
      case 'heading':
      case 'paragraph':
        return [printLine(block.text)];
      case 'warning':
        return [`! ${printLine(block.text)}`];
      case 'list':
        return block.items.map(
          (item, at) => `${block.numbered === true ? `${at + 1}. ` : ''}${printLine(item)}`,
        );
      case 'table': {
        const rows = block.head.length === 0 ? block.rows : [block.head, ...block.rows];
        return textTable(rows.map((row) => row.map(printLine))).split('\n');
      }
      case 'code': {
        const prompt = block.syntax === 'sh' ? '$ ' : '';
        return block.text
          .replace(/\n$/, '')
          .split('\n')
          .map((each) => `${prompt}${each}`);
      }
      case 'comment':
        return [];
      case 'picture':
        return [printLine(block.alternative)];
      case 'group': {
        if (block.title === undefined) return block.blocks.flatMap(print);
        const [number, indent] =
          block.number === undefined ? ['', '  '] : [`${block.number}. `, '   '];
        const inner = block.blocks.flatMap(print).map((each) => `${indent}${each}`);
        return [`${number}${printLine(block.title)}`, ...inner];
      }
    }
  };
  const printed = flattenBlocks(report).map((block) => print(block).join('\n'));
  return `${printed.filter((text) => text !== '').join('\n\n')}\n`;
}
