import {
  comma,
  inLanguage,
  localizedTexts,
  message,
  renderMessage,
  type Language,
} from '../../design/model/message.ts';
import { groupBy } from '../../design/model/utils/group-by.ts';
import { abbreviateNameList } from './names.ts';
import type { Card } from './table.ts';

const texts = localizedTexts({
  runs: 'runs {services}',
  on: '{service} on {hosts}',
  more: 'and {count} more services',
});

export const serviceLineStyle = { size: 11, bold: true };

/** A stack names up to this many services. */
const mostInStack = 12;

/** What one host's card says about its services. A host without a role has them as its title. */
export function serviceTextsOf(
  services: readonly string[],
  hasRole: boolean,
  language: Language,
): Pick<Card, 'services' | 'serviceTitle' | 'serviceLines'> {
  const names = services.join(inLanguage(comma, language));
  const runs = renderMessage(message(texts.runs, { services: names }), language);
  return {
    services,
    serviceTitle: hasRole ? '' : names,
    serviceLines: hasRole && names !== '' ? [runs] : [],
  };
}

/** A line such as `Registry on util-1` for each service on `cards`. */
export function servicesWithHosts(cards: readonly Card[], language: Language): string[] {
  const pairs = cards
    .flatMap((card) => card.merged ?? card)
    .flatMap(({ name, services }) => services.map((service) => ({ service, name })));
  return Array.from(
    groupBy(pairs, ({ service }) => service),
    ([service, own]) => {
      const names = own.map(({ name }) => name);
      const hosts = abbreviateNameList(names, inLanguage(comma, language));
      return renderMessage(message(texts.on, { service, hosts }), language);
    },
  );
}

/** What a stack says about its services. In a stack of workers or masters, it also says where. */
export function stackServiceLines(cards: readonly Card[], language: Language): string[] {
  const lines =
    cards[0]?.row === 'empty'
      ? [...new Set(cards.flatMap(({ services }) => services))]
      : servicesWithHosts(cards, language);
  if (lines.length <= mostInStack) return lines;
  const more = message(texts.more, { count: lines.length - mostInStack + 1 });
  return [...lines.slice(0, mostInStack - 1), renderMessage(more, language)];
}

/** The title of a card, and the small lines between it and `serviceLines`. */
export function cardTexts({ name, details, serviceTitle }: Card): {
  readonly title: string;
  readonly lines: readonly string[];
} {
  return serviceTitle === ''
    ? { title: name, lines: details }
    : { title: serviceTitle, lines: [name, ...details] };
}
