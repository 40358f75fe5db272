import { basename } from 'node:path';
import { parseArgs } from 'node:util';
import { message, localizedTexts, type Message } from '../../design/model/message.ts';
import { markedBlocks, type MarkedPage } from '../../picture/files/marked-blocks.ts';
import { canvasArguments } from './canvas-view.ts';
import { CliError } from '../cli-error.ts';
import { viewArguments } from './view-arguments.ts';
import { refuseWrongOptions } from '../help/wrong-option.ts';

const texts = localizedTexts({
  unknown: '{word} is not an option. Choose from {known}.',
});

const known = {
  ...viewArguments,
  ...canvasArguments,
  language: { type: 'string' },
  picture: { type: 'string' },
} as const;
const types = new Map(Object.entries(known).map(([name, { type }]) => [name, type]));

const unknownOptionError = (word: string): Message =>
  message(texts.unknown, { word, known: [...types.keys()] });

/** Like `markedBlocks`, but also reads `name="two words"`, as `"name=two words"`. */
export function blocksInPage(page: string): MarkedPage {
  return markedBlocks(
    page.replaceAll(/(?:<!--|\{\/\*)[ \t]*quorate:.*/g, (marker) =>
      // The first choice skips what is already quoted.
      marker.replaceAll(/"[^"]*"|(?<=\s)([\w-]+=)"([^"]*)"/g, (whole, name?: string, value = '') =>
        name === undefined ? whole : `"${name}${value}"`,
      ),
    ),
  );
}

/**
 * Parses the design and options in a `<!-- quorate: … -->` marker. XML forbids “--” in a comment,
 * so `view=canvas` and `ports` mean `--view canvas` and `--ports`. Throws CliError for unknown
 * options.
 */
export function parseMarkerArguments(words: readonly string[]) {
  const isOption = (word: string, before: string | undefined): boolean =>
    types.has(word.split('=')[0] ?? '') &&
    (before === undefined ? word.includes('=') : types.get(before.replace(/^--/, '')) !== 'string');
  const args = words.map((word, at) => (isOption(word, words[at - 1]) ? `--${word}` : word));
  const config = { args, allowPositionals: true, options: known, tokens: true } as const;
  refuseWrongOptions(parseArgs({ ...config, strict: false }).tokens, known, (_, option) =>
    unknownOptionError(option),
  );
  const read = parseArgs(config);
  const unknown = read.positionals.slice(1).find((word) => word.includes('='));
  if (unknown !== undefined) throw new CliError(unknownOptionError(unknown));
  const { values, positionals, tokens } = read;
  return { values, positionals, options: tokens.filter((token) => token.kind === 'option') };
}

export type BlockWords = ReturnType<typeof parseMarkerArguments>;

/**
 * Writes a marker's arguments without `--`, as in `view=canvas`, so that it is a valid XML comment.
 */
export function formatMarkerArguments({ positionals, options }: BlockWords): string {
  const quoted = (word: string): string => (/\s/.test(word) ? `"${word}"` : word);
  return [
    ...positionals.map(quoted),
    ...options.map(({ name, value }) => (value === undefined ? name : `${name}=${quoted(value)}`)),
  ].join(' ');
}

/**
 * The file name of a block's picture: the design's file name plus the options, such as
 * `ha-dark.svg`.
 */
export function pictureFileName({ values, positionals, options }: BlockWords): string {
  const own = basename(positionals[0] ?? '').replace(
    /(?:\.topology)?\.(?:json|ya?ml|zip|svg|png|pdf|html)$/i,
    '',
  );
  const marks = options
    .filter(({ name }) => !['view', 'format', 'picture', 'no-design'].includes(name))
    .flatMap(({ name, value }) => [name === 'theme' || name === 'language' ? '' : name, value])
    .join(' ')
    .replace(/[^\p{L}\p{N}]+/gu, '-')
    .replace(/^-|-$/g, '');
  return `${[own, marks].filter((part) => part !== '').join('-')}.${values.picture ?? 'svg'}`;
}
