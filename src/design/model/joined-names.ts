import { message, type Message } from './message.ts';

/** `a, b and c` */
export function joinedNames(names: readonly string[]): Message {
  const last = names.at(-1) ?? '';
  return names.length < 2
    ? message({ en: '{last}' }, { last })
    : message({ en: '{others} and {last}' }, { others: names.slice(0, -1), last });
}
