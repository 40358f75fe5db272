import { language } from '@codemirror/language';
import { EditorState } from '@codemirror/state';
import { highlightCode, tagHighlighter } from '@lezer/highlight';
import { codeColours } from './code-theme.ts';
import { LANGUAGES } from './languages.ts';
import type { CodeLanguage } from './types.ts';

export interface Token {
  readonly text: string;
  /** A CSS colour. */
  readonly colour?: string | undefined;
}

const highlighter = tagHighlighter(codeColours.map(({ tag }, at) => ({ tag, class: String(at) })));

/**
 * Splits a text into lines of tokens with the editor's syntax colours. Undefined for plain text.
 */
export function highlightLines(text: string, syntax: CodeLanguage): Token[][] | undefined {
  const grammar = EditorState.create({ extensions: LANGUAGES[syntax] }).facet(language);
  if (grammar === null) return undefined;
  const lines: Token[][] = [[]];
  highlightCode(
    text,
    grammar.parser.parse(text),
    highlighter,
    (part, found) =>
      lines.at(-1)?.push({ text: part, colour: codeColours[parseInt(found, 10)]?.color }),
    () => lines.push([]),
  );
  return lines;
}
