import { publishableIndex } from '../design/graph/publishable-index.ts';
import type { TopologyIndex } from '../design/graph/topology-index.ts';
import { message, type Language } from '../design/model/message.ts';
import { joinWithAnd } from '../design/model/wording/join-list.ts';
import type { DesignComparison } from '../advice/comparison.ts';
import { judge } from '../verdict/judge/judge.ts';
import { fullVerdictText } from '../verdict/statement/statement.ts';
import {
  groupBlock,
  heading,
  listBlock,
  paragraph,
  tableBlock,
  type BlockPart,
} from './blocks/block.ts';
import { withLabel } from './blocks/inline.ts';
import { problemTable, regressionSentence } from './compare-report.ts';
import { compareVariants } from './variants.ts';

const title = { en: '{a} compared with {b}' };

/**
 * The slide's table as text, and then the verdicts. With the `pair` of two designs, it also has their
 * problems, and says whether the second is worse.
 */
export function variantsReport(
  designs: readonly TopologyIndex[],
  pair: DesignComparison | undefined,
  language: Language,
): BlockPart {
  const { titles, heading: events, rows, notes, caveat } = compareVariants(designs, language);
  const [a = '', b = '', ...others] = titles;
  return [
    heading(1, message(title, { a, b: joinWithAnd([b, ...others]) })),
    tableBlock(
      [events, ...titles],
      rows.map(({ name, cells }) => [name, ...cells.map(({ text }) => text)]),
    ),
    // Sentences would make the table wider than a terminal.
    notes.map(({ name, cells }) =>
      groupBlock(
        name,
        listBlock(
          cells.flatMap(({ text }, at) =>
            text.split('\n').flatMap((line) => (line ? withLabel(titles[at]!, line) : [])),
          ),
        ),
      ),
    ),
    paragraph(caveat),
    pair && pair.rules.length > 0 && problemTable(pair, { a, b }),
    pair && regressionSentence(pair, { a, b }),
    designs.map((index, at) =>
      withLabel(titles[at]!, fullVerdictText(judge(publishableIndex(index)))),
    ),
  ];
}
