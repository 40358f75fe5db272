import { plainText } from '../../format/text.ts';
import {
  renderMessage,
  type Language,
  type Localized,
  type Message,
  type MessageData,
  type MessageValue,
} from '../../design/model/message.ts';
import type { BlockPart } from '../../report/blocks/block.ts';
import { printTerminal } from '../../report/blocks/print-terminal.ts';
import { CliError } from '../cli-error.ts';
import { singleLineMessage } from '../shared-texts.ts';

/**
 * Names are cut at this length, so that an untrusted file cannot hide long instructions for an
 * agent in one.
 */
const longestName = 120;

/**
 * Flattens untrusted text to one short line, so that it cannot imitate a line of Quorate's output.
 */
export function toShortLine(text: string): string {
  const letters = [...plainText(text)];
  return letters.length > longestName
    ? `${letters.slice(0, longestName).join('')}…`
    : letters.join('');
}

/**
 * Wraps a text that Quorate generated as `Localized`, so that it is not shortened like an untrusted
 * name.
 */
export function trustedText(en: string): Localized {
  return { en };
}

/** Renders messages as single lines with short names. */
export interface Voice {
  readonly language: Language;
  /** Who reads the output. Texts for an agent tell it to ask its user. */
  readonly reader: 'person' | 'agent';
  readonly tell: (message: Message) => string;
  readonly say: (text: Localized, data?: MessageData) => string;
  readonly lines: (report: BlockPart) => string[];
  /** Throws CliError. */
  readonly refuse: (text: Localized, data?: MessageData) => never;
}

export function messageRenderer(language: Language, reader: Voice['reader'] = 'person'): Voice {
  const say = (text: Localized, data: MessageData = {}): string =>
    plainText(renderMessage({ text, data: truncateMessageData(data) }, language));
  return {
    language,
    reader,
    say,
    tell: ({ text, data }) => say(text, data),
    lines: (report) => printTerminal(report, language, truncateMessageValue).trimEnd().split('\n'),
    refuse(text, data) {
      throw new CliError(shortMessage({ text, data: data ?? {} }));
    },
  };
}

/** Flattens a message to one line and shortens its values, as {@link Voice} does. */
export function shortMessage({ text, data = {} }: Message): Message {
  return singleLineMessage({ text, data: truncateMessageData(data) });
}

function truncateMessageData(data: MessageData): MessageData {
  return Object.fromEntries(
    Object.entries(data).map(([key, value]) => [key, truncateMessageValue(value)]),
  );
}

function truncateMessageValue(value: MessageValue): MessageValue {
  if (typeof value === 'string') return value.length > longestName ? toShortLine(value) : value;
  if (typeof value === 'number' || 'en' in value) return value;
  if ('text' in value) return { text: value.text, data: truncateMessageData(value.data ?? {}) };
  return value.map(truncateMessageValue);
}
