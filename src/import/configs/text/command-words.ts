import type { ProgramOption } from '../../../design/model/topology.ts';

export interface CommandWord {
  readonly text: string;
  /** The line number, starting at 1. */
  readonly line: number;
}

/** A flag of a program, with its line. */
export interface GivenOption extends ProgramOption {
  readonly line: number;
}

/** The flags in the words of a command: `--name=value`, `--name value`, or `--name` for true. */
export function flagsOf(words: readonly CommandWord[]): GivenOption[] {
  return words.flatMap(({ text, line }, at): GivenOption[] => {
    const [, name, given] = /^--([a-z][a-z0-9-]*)(?:=([\s\S]*))?$/.exec(text) ?? [];
    if (name === undefined) return [];
    const next = words[at + 1]?.text ?? '-';
    return [{ name, value: given ?? (next.startsWith('-') ? 'true' : next), line }];
  });
}

/**
 * Splits a text into words like a shell. Also works for a YAML or JSON list of words, whose
 * brackets, bullets and commas are removed.
 */
export function commandWords(text: string): CommandWord[] {
  const words: CommandWord[] = [];
  let line = 1;
  let word = '';
  let start = 1;
  let quote = '';
  const endWord = (): void => {
    if (word !== '' && word !== '-') words.push({ text: word, line: start });
    word = '';
  };
  for (let at = 0; at < text.length; at += 1) {
    const letter = text[at] ?? '';
    if (letter === '\n') line += 1;
    if (word === '') start = line;
    // A backslash at the end of a line continues it on the next one.
    const isJoint = letter === '\\' && /^\r?\n/.test(text.slice(at + 1, at + 3));
    if (isJoint || /\s/.test(letter)) {
      // Whitespace ends a word even inside quotes, so that the command in `sh -c "etcd --name …"`
      // is split too.
      endWord();
      if (letter === '\n' && text[at - 1] !== '\\') quote = '';
    } else if (letter === '"' || letter === "'") {
      if (quote === letter) quote = '';
      else if (quote === '') quote = letter;
      else word += letter;
    } else if (letter === '#' && word === '' && quote === '') {
      while (at + 1 < text.length && text[at + 1] !== '\n') at += 1;
    } else if (/[[\],]/.test(letter) && quote === '' && isListPunctuation(text, at)) {
      endWord();
    } else if (/[;|&]/.test(letter) && quote === '') {
      endWord();
    } else {
      word += letter;
    }
  }
  endWord();
  return words;
}

/** Whether a bracket or comma is next to a quote or space: part of a list, not of a value. */
function isListPunctuation(text: string, at: number): boolean {
  return /["'\s[]/.test(text[at - 1] ?? ' ') || /["'\s]/.test(text[at + 1] ?? ' ');
}
