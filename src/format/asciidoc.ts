import type { TextSpan } from './span.ts';
import { plainText, plainPart } from './text.ts';

/** ASCII punctuation that AsciiDoc could read as syntax or turn into typographic characters. */
const syntax = /[!-+/;-@[-`{-~]|-(?![A-Za-z\d])|(?<![A-Za-z\d])-|\.(?=\.)/g;

/** A block with a picture, and the text for people who cannot see it. */
export function asciidocImage(file: string, alternative: string): string {
  // The target is the name of a file, not a URL: converters to PDF do not decode it.
  const target = plainText(file).replace(/[[\]{}:#?%]/g, encodeURIComponent);
  return `image::${target}["${escaped(alternative)}"]`;
}

/** Like {@link asciidocImage}, for a `data:` address in base64. */
export function asciidocEmbeddedImage(address: string, alternative: string): string {
  return `image::${address.replace(/[^\w+/=:;,]/g, '')}["${escaped(alternative)}"]`;
}

/** A heading. Level 1 is the title of the page. */
export function asciidocHeading(level: number, text: string): string {
  return `${'='.repeat(level)} ${escaped(text)}`;
}

/** Free text with strong parts and links, for a paragraph or a list item. */
export function asciidocLine(spans: readonly TextSpan[]): string {
  const printed = spans.map(({ text, strong, target = '' }) => {
    if (/^https?:/i.test(target)) return asciidocLink(text, target);
    // Two colons would make a description list of the line.
    const words = plainPart(text)
      .replace(syntax, entity)
      .replace(/:(?=:)/g, entity);
    return strong === true ? `**${words}**` : words;
  });
  return printed.join('').trim();
}

/** A paragraph. Its first word starts no list, admonition or attribute. */
export function asciidocParagraph(spans: readonly TextSpan[]): string {
  const line = asciidocLine(spans);
  return /^(?:[:.•]|\w+[.:])/.test(line) ? `{empty}${line}` : line;
}

/** The title of a page. */
export function asciidocTitle(title: string): string {
  return asciidocHeading(1, title);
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
  return plainText(text).replace(syntax, entity);
}

function entity(character: string): string {
  return `&#${character.charCodeAt(0)};`;
}
