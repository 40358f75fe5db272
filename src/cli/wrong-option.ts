import type { parseArgs } from 'node:util';
import { localizedTexts, message, type Message } from '../design/model/message.ts';
import { CliError } from './cli-error.ts';
import type { CliCommand } from './command.ts';

const texts = localizedTexts({
  noValue: '{option} needs a value. If the value begins with a dash, write {option}=VALUE.',
  value: '{option} takes no value. Remove it.',
});

/**
 * Throws CliError for the first option that is wrong. Node's own messages are in English, speak of
 * positional arguments, and suggest nothing.
 * @param unknown the message for an option that is not known, by its name and as it was written
 */
export function refuseWrongOptions(
  tokens: NonNullable<ReturnType<typeof parseArgs>['tokens']>,
  options: CliCommand['options'],
  unknown: (name: string, option: string) => Message,
): void {
  for (const token of tokens) {
    if (token.kind !== 'option') continue;
    const { name, rawName: option, value, inlineValue } = token;
    const type = Object.hasOwn(options, name) ? options[name]?.type : undefined;
    if (type === undefined) throw new CliError(unknown(name, option));
    if (type === 'boolean' && value !== undefined)
      throw new CliError(message(texts.value, { option }));
    if (type === 'string' && (value === undefined || (!inlineValue && /^-./.test(value))))
      throw new CliError(message(texts.noValue, { option }));
  }
}
