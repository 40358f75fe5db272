import { message, type Localized } from '../../../design/model/message.ts';
import type { ConfigNote, ConfigReading } from '../facts.ts';
import { hasPlaceholder, programMarks } from './placeholder.ts';

const said: Localized = {
  en: 'This file is an unrendered template, with {mark} instead of a value. Import the rendered file from the host.',
};

const also: Localized = { en: '{before} Line {line}: {problem}' };

type Refused = ConfigReading & { readonly ok: false };

/** Returns an error if one of the values is a mark, otherwise undefined. */
export function unfilledValue(
  values: readonly { readonly text: string; readonly line: number }[],
): Refused | undefined {
  const open = values.find(({ text }) => hasPlaceholder(text));
  return open && { ok: false, line: open.line, message: message(said, { mark: open.text }) };
}

/** Returns an error if the file is a template that must still be rendered, otherwise undefined. */
export function templateFault(text: string): Refused | undefined {
  for (const [at, line] of text.split('\n').entries()) {
    if (/^\s*[#!](?![A-Z][A-Z0-9_]*#)/.test(line)) continue;
    // Variables in quotes belong to commands and log formats, so they are not placeholders.
    const unquoted = line.replace(/'[^']*'|"[^"]*"/g, (quoted) => quoted.replaceAll('$', '_'));
    const found = programMarks.exec(unquoted);
    const mark = found === null ? undefined : line.slice(found.index).slice(0, found[0].length);
    if (mark === undefined) continue;
    const shown = mark.length > 40 ? `${mark.slice(0, 40)}…` : mark;
    return { ok: false, line: at + 1, message: message(said, { mark: shown }) };
  }
  return undefined;
}

const anyMark = new RegExp(programMarks.source, 'g');

/** Replaces all marks by one that every syntax takes for a word, and removes branches and loops. */
export function withPlainMarks(text: string): string {
  return text.replace(anyMark, (mark) => (/^(?:\{%|%\{|<%[^=])/.test(mark) ? '' : '<mark>'));
}

/** Adds the first problems in the plain lines of a template to its error. */
export function withProblems(refused: Refused, problems: readonly ConfigNote[]): Refused {
  const all = problems
    .filter((note) => !JSON.stringify(note.message.data ?? {}).includes('<mark>'))
    .slice(0, 3)
    .reduce(
      (before, { at, message: problem }) => message(also, { before, line: at.line, problem }),
      refused.message,
    );
  return { ...refused, message: all };
}
