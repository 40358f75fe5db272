import {
  comma,
  inLanguage,
  message,
  renderMessage,
  type Language,
} from '../../design/model/message.ts';
import { groupBy } from '../../design/model/utils/group-by.ts';
import { cardMergeKeys, mergedCard, replaceCards } from './merge-hosts.ts';
import { abbreviateNameList } from './names.ts';
import { emptyBox, type Card, type PictureColumn, type DesignTable } from './table.ts';
import { domainCounts } from '../../design/model/wording/domain-counts.ts';
import { pictureTexts } from '../words.ts';

/** Merges locations of the same kind, with equal hosts, into one column. */
export function mergeEqualColumns(table: DesignTable, language: Language): DesignTable {
  const lookOf = cardMergeKeys(table);
  const cardsIn = (column: PictureColumn): readonly Card[] =>
    table.rows.flatMap(({ cards }) => cards.filter((card) => card.column === column));
  const groups = groupBy(table.columns, (column) => {
    const { place, region, down, cut } = column;
    const cards = cardsIn(column).map(
      (card) => `${card.row} ${card.hosts.length} ${lookOf(card)} ${card.services.join()}`,
    );
    const linkEnd = table.cutLinks.flat().find((zone) => zone === column.id);
    return [
      place?.kind,
      region?.id,
      down,
      cut,
      linkEnd,
      column.inner[0]?.id,
      ...cards.toSorted(),
    ].join('\n');
  });
  const now = new Map<Card, Card>();
  const columns = Array.from(groups.values(), (equal) => {
    const merged = mergedColumn(equal, language);
    if (equal.length === 1) return merged;
    const alike = groupBy(equal.flatMap(cardsIn), (card) => `${card.row} ${lookOf(card)}`);
    for (const cards of alike.values()) {
      const card = { ...mergedCard(cards, language), column: merged };
      for (const each of cards) now.set(each, card);
    }
    return merged;
  });
  return { ...replaceCards(table, now), columns };
}

function mergedColumn(columns: readonly PictureColumn[], language: Language): PictureColumn {
  const [first] = columns;
  if (first === undefined) throw new Error('A group of columns is never empty.');
  const { place, name } = first;
  if (columns.length === 1 || place === undefined) return first;
  const names = abbreviateNameList(
    columns.map((column) => column.name),
    inLanguage(comma, language),
  );
  const count = renderMessage(
    message(domainCounts[place.kind], { count: columns.length }),
    language,
  );
  return {
    ...first,
    subnets: first.subnets.filter((each) => columns.every(({ subnets }) => subnets.includes(each))),
    elements: columns.flatMap(({ elements }) => elements),
    name:
      name === ''
        ? ''
        : renderMessage(message(pictureTexts.countedPlaces, { count, names }), language),
    box: emptyBox(),
  };
}
