/** Tells the teams that get a table or a document which of its values Quorate made up. */
import type { TopologyIndex } from '../design/graph/topology-index.ts';
import { localizedTexts, message, type Language, type Message } from '../design/model/message.ts';
import { ipFamily } from '../design/model/network/ip.ts';
import { isExampleName, placeholdersIn } from '../design/model/provenance/placeholders.ts';
import type { Topology } from '../design/model/topology.ts';
import { unfilledValuesOf } from '../design/site/open-values.ts';
import { tableBlock, type BlockPart, type TableBlock } from './blocks/block.ts';
import { plainInline, type Inline } from './blocks/inline.ts';

const texts = localizedTexts({
  draft:
    '**This design is a draft.** Some of its names or addresses are placeholders that Quorate made up. Do not order machines or firewall rules from this document yet.',
  column: { en: 'Placeholders', as: 'column of a table' },
  allAddresses: { en: 'all addresses', as: 'are placeholders' },
  inText: 'Placeholders that Quorate made up: {values}.',
  addresses:
    '{count} {count|address in the table is a placeholder|addresses in the table are placeholders}. Enter the real ones before you send it.',
});

/** The first paragraph of a document whose design still has placeholders. */
export function draftNotice(index: TopologyIndex): BlockPart {
  const shown: readonly string[] = ['name', 'address', 'api-name'];
  return (
    unfilledValuesOf(index).some(({ what, example }) => example && shown.includes(what)) &&
    texts.draft
  );
}

/** The names, addresses and subnets in a printed text, each once. */
const wordsIn = (text: string): string[] => [
  ...new Set(text.match(/(?:::)?[a-z\d](?:[_.:/-]*[a-z\d])*/gi) ?? []),
];

const placeholdersAmong = (topology: Topology, words: readonly string[]): string[] =>
  words.filter((each) => placeholdersIn(topology).has(each) || isExampleName(each));

/** Adds a last column with the placeholders of each row, so that a row that is copied alone has it. */
export function withPlaceholderColumn(
  topology: Topology,
  { head, rows }: TableBlock,
  language: Language,
): TableBlock {
  const cellOf = (row: readonly Inline[]): Inline => {
    const words = wordsIn(row.map((cell) => plainInline(cell, language)).join(' '));
    const found = placeholdersAmong(topology, words);
    const [made, all] = [found, words].map((each) => each.filter(ipFamily).length);
    if (found.length === 0) return '';
    return made === all && made! > 1
      ? [texts.allAddresses, ...found.filter((each) => !ipFamily(each))]
      : found;
  };
  return tableBlock(
    [...head, texts.column],
    rows.map((row) => [...row, cellOf(row)]),
  );
}

/** A paragraph that names the placeholders in `lines`. */
export function placeholderParagraph(
  topology: Topology,
  lines: readonly Inline[],
  language: Language,
): BlockPart {
  const text = lines.map((line) => plainInline(line, language)).join(' ');
  const values = placeholdersAmong(topology, wordsIn(text));
  return values.length > 0 && message(texts.inText, { values });
}

/** Returns a warning if the printed `table` has addresses that Quorate made up. */
export function placeholderAddressNotes(topology: Topology, table: string): Message[] {
  const count = placeholdersAmong(topology, wordsIn(table)).filter(ipFamily).length;
  return count === 0 ? [] : [message(texts.addresses, { count })];
}
