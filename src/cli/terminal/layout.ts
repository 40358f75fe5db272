import { styleText } from 'node:util';
import type { Language } from '../../design/model/message.ts';
import { plainText } from '../../format/text.ts';
import { renderTextSpans, withLabel, type Inline } from '../../report/blocks/inline.ts';
import { printedWidth } from '../../report/blocks/text-table.ts';
import type { Invocation, Terminal } from '../command.ts';
import { mostColumns, wrapOutsideCommands } from '../help/wrap.ts';

const styles = {
  red: ['bold', 'red'],
  amber: ['bold', 'yellow'],
  green: ['bold', 'green'],
  strong: ['bold'],
  command: ['cyan'],
} as const;
export type TerminalTone = keyof typeof styles;

/** A text with the entries that are indented below it. */
interface Headed {
  readonly head: Inline;
  /** Stands before `head`, with a colon. If there is one, only the label has the tone. */
  readonly label?: Inline;
  readonly tone?: TerminalTone;
  readonly below?: TerminalSection;
}

export interface Choice {
  readonly label: Inline;
  readonly command: string;
}

/** `false` and `undefined` print nothing. */
export type TerminalEntry =
  | Inline
  | Headed
  | { readonly command: string }
  | { readonly choices: readonly Choice[] }
  | false
  | undefined;

/** Lines that belong together. A blank line separates two sections. */
export type TerminalSection = readonly TerminalEntry[];

/** A heading with its entries, or nothing if there are none. */
export const listUnder = (
  head: Inline,
  below: TerminalSection,
  tone: TerminalTone = 'strong',
): TerminalEntry => below.length > 0 && { head, tone, below };

/** If an answer is longer, its command stands below it. */
const widestLabel = 32;

/** The lines of a section. Only a terminal gets wrapped lines and colours. */
export function sectionLines(
  section: TerminalSection,
  language: Language,
  terminal?: Terminal,
  indent = '',
): string[] {
  const columns = terminal && Math.min(terminal.columns, mostColumns);
  const render = (text: Inline): string =>
    plainText(
      renderTextSpans(text, language)
        .map((span) => (span.code === true ? `\`${span.text}\`` : span.text))
        .join(''),
    );
  const wrap = (text: Inline): string[] =>
    columns ? wrapOutsideCommands(indent, render(text), columns) : [indent + render(text)];
  const paint = (tone: TerminalTone | undefined, text: string): string =>
    tone && terminal?.hasColour
      ? styleText([...styles[tone]], text, { validateStream: false })
      : text;
  const nested = (below: TerminalSection): string[] =>
    sectionLines(below, language, terminal, `${indent}  `);

  const headedLines = ({ head, label, tone, below = [] }: Headed): string[] => {
    if (label === undefined)
      return [...wrap(head).map((line) => paint(tone, line)), ...nested(below)];
    const [first = '', ...rest] = wrap(withLabel(label, head));
    const painted = first.replace(render(label), (found) => paint(tone, found));
    return [painted, ...rest, ...nested(below)];
  };
  const choiceLines = (choices: readonly Choice[]): string[] => {
    const width = Math.max(...choices.map(({ label }) => printedWidth(render(label))));
    const end = indent.length + width + 3;
    const fits =
      width <= widestLabel &&
      choices.every(({ command }) => end + printedWidth(command) <= (columns ?? Infinity));
    return choices.flatMap(({ label, command }) => {
      if (!fits) return [...wrap(label), ...nested([{ command }])];
      const start = indent + render(label);
      return start + ' '.repeat(end - printedWidth(start)) + paint('command', command);
    });
  };
  return section.flatMap((entry) => {
    if (entry === false || entry === undefined) return [];
    if (typeof entry !== 'object') return wrap(entry);
    if ('command' in entry) return indent + paint('command', entry.command);
    if ('choices' in entry) return choiceLines(entry.choices);
    return 'head' in entry ? headedLines(entry) : wrap(entry);
  });
}

/** The text of several sections, without a line break at its end. */
export function layOut(
  sections: readonly TerminalSection[],
  language: Language,
  terminal?: Terminal,
): string {
  return sections
    .map((section) => sectionLines(section, language, terminal).join('\n'))
    .filter((text) => text !== '')
    .join('\n\n');
}

type Streams = Pick<Invocation, 'environment' | 'language'>;

/** Writes sections to standard output. */
export function printSections(sections: readonly TerminalSection[], streams: Streams): void {
  const { environment, language } = streams;
  environment.print(`${layOut(sections, language, environment.terminals?.output)}\n`);
}

/** Writes sections to standard error. */
export function logSections(sections: readonly TerminalSection[], streams: Streams): void {
  const { environment, language } = streams;
  environment.log(layOut(sections, language, environment.terminals?.error));
}
