import { plainText } from './text.ts';

/** ASCII punctuation that AsciiDoc could read as syntax or turn into typographic characters. */
const syntax = /[!-+/;-@[-`{-~]|-(?![A-Za-z\d])|(?<![A-Za-z\d])-|\.(?=\.)/g;

/** A block with a picture, and the text for people who cannot see it. */
export function asciidocImage(file: string, alternative: string): string {
  // The target is the name of a file, not a URL: converters to PDF do not decode it.
  const target = plainText(file).replace(/[[\]{}:#?%]/g, encodeURIComponent);
  return `image::${target}["${escaped(alternative)}"]`;
}

/** The title of a page. */
export function asciidocTitle(title: string): string {
  return `= ${escaped(title)}`;
}

/** A link to an `http` or `https` address. */
export function asciidocLink(label: string, target: string): string {
  return `link:++${target.replaceAll('+', '%2B')}++[${escaped(label)}]`;
}

/** A table of free text, with a header. */
export function asciidocTable(
  head: readonly string[],
  rows: readonly (readonly string[])[],
): string {
  const line = (cells: readonly string[]): string =>
    cells.map((cell) => `|${escaped(cell)}`).join(' ');
  return ['[%header]', '|===', line(head), '', ...rows.map(line), '|==='].join('\n');
}

function escaped(text: string): string {
  return plainText(text).replace(syntax, (character) => `&#${character.charCodeAt(0)};`);
}
