import { message, type MessageValue } from '../../design/model/message.ts';

const more = { en: '{count} more (--verbose lists them)' };

const mostNamed = 12;

/** The first names of a long list, and the number of the others. */
export function shortNameList(names: readonly string[]): MessageValue {
  const count = names.length - mostNamed;
  return count > 1 ? [...names.slice(0, mostNamed), message(more, { count })] : names;
}
