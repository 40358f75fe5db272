import { comma, inLanguage, message, renderMessage } from '../../design/model/message.ts';
import { drawClients, drawEndpoints, placeEndpoints } from './draw-endpoints.ts';
import { beginPlaces, drawPlaces, type PlacesTop } from './draw-places.ts';
import { drawRow } from './draw-row.ts';
import { groupLinks, idleBalancers, type LinkGroup } from './link-groups.ts';
import { LinkLines } from './link-lines.ts';
import { LinkRouter } from './link-space.ts';
import type { PlacedTable } from './place-columns.ts';
import type { PictureSheet } from './sheet.ts';
import type { Bar, Card } from './table.ts';
import { pictureTexts } from './words.ts';

/**
 * With more sets of targets, lines would be unreadable, so each load balancer names its targets.
 */
const mostTargetSets = 4;

/** Draws all rows, from the endpoints down, and the links between them. */
export function drawTable(sheet: PictureSheet, { table, right }: PlacedTable): LinkLines {
  const { rows, endpoints, framed, regions } = table;
  const levels = new Map<Bar | Card, number>();
  rows.forEach(({ cards }, at) => {
    for (const card of cards) levels.set(card, at);
  });
  const levelOf = (spot: Bar | Card): number => levels.get(spot) ?? -1;
  const { groups, named } = groupsByRow(sheet, table.links, rows.length, levelOf);

  const straight = placeEndpoints(table, right);
  drawEndpoints(sheet, endpoints);
  if (!sheet.small) drawClients(sheet, endpoints);
  const lines = new LinkLines();
  const router = new LinkRouter(lines);
  const { aboveBus, belowBus, rowGap } = sheet.sizes;
  let places: PlacesTop | undefined;
  rows.forEach((row, at) => {
    const enters = framed && !row.above && places === undefined;
    const next = enters ? 'places' : 'cards';
    const first = at === 0 && endpoints.length === 0;
    sheet.y = router.begin({
      top: sheet.y,
      groups: groups[at] ?? [],
      later: groups.slice(at + 1).flat(),
      isAbove: (spot) => levelOf(spot) === at - 1,
      straight: at === 0 && straight,
      above: aboveBus,
      below: belowBus[next],
      empty: first ? 0 : rowGap[next],
    });
    if (enters) {
      if (regions.length > 0) sheet.y += 6;
      places = beginPlaces(sheet, table, router.lineEntries);
    }
    sheet.y = router.end(sheet.y, enters);
    drawRow(sheet, row, named);
  });
  if (places !== undefined) drawPlaces(sheet, table, places);
  lines.draw(sheet);
  return lines;
}

/** The groups of links that end in each row, and what is said in words for want of lines. */
function groupsByRow(
  { language, small }: PictureSheet,
  links: PlacedTable['table']['links'],
  rows: number,
  levelOf: (spot: Bar | Card) => number,
): { groups: readonly (readonly LinkGroup[])[]; named: ReadonlyMap<Card, string> } {
  const named = new Map<Card, string>();
  const down = links.filter(({ from, to }) => levelOf(to) > levelOf(from));
  const idle = idleBalancers(links);
  const groups = Array.from({ length: rows }, (_, at) => {
    const own = groupLinks(
      down.filter(({ to }) => levelOf(to) === at),
      idle,
    );
    if (at === 0 || own.length <= mostTargetSets) return own;
    for (const { sources, targets } of own) {
      const masters = targets.map(({ name }) => name).join(inLanguage(comma, language));
      const words = renderMessage(message(pictureTexts.forwardsTo, { masters }), language);
      for (const source of sources) if ('parts' in source && !small) named.set(source, words);
    }
    return [];
  });
  return { groups, named };
}
