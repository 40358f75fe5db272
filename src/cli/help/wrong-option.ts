import type { parseArgs } from 'node:util';
import { localizedTexts, message, type Message } from '../../design/model/message.ts';
import { UsageError } from '../cli-error.ts';
import type { CliCommand } from '../command.ts';

const texts = localizedTexts({
  noValue: '{option} needs a value. If the value begins with a dash, write {option}=VALUE.',
  value: '{option} does not take a value. Remove the value.',
});

/**
 * Throws UsageError for the first invalid option. Node's own errors are untranslated and suggest no
 * correction.
 * @param unknown builds the message for an unknown option from its name and its spelling as typed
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
    if (type === undefined) throw new UsageError(unknown(name, option));
    if (type === 'boolean' && value !== undefined)
      throw new UsageError(message(texts.value, { option }));
    if (type === 'string' && (value === undefined || (!inlineValue && /^-./.test(value))))
      throw new UsageError(message(texts.noValue, { option }));
  }
}
