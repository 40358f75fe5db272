import type { TextSpan } from './span.ts';
import { plainText, plainTextUntrimmed } from './text.ts';

/** ASCII punctuation that AsciiDoc could read as syntax or turn into typographic characters. */
const syntax = /[!-+/;-@[-`{-~]|-(?![A-Za-z\d])|(?<![A-Za-z\d])-|\.(?=\.)/g;

/** An image block with its alt text. */
export function asciidocImage(file: string, alternative: string): string {
  // Encodes only the characters that are syntax, because PDF converters read the target as a file
  // name and do not decode it.
  const target = plainText(file).replace(/[[\]{}:#?%]/g, encodeURIComponent);
  return `image::${target}["${escapeText(alternative)}"]`;
}

/** Like {@link asciidocImage}, for a `data:` address in base64. */
export function asciidocEmbeddedImage(address: string, alternative: string): string {
  return `image::${address.replace(/[^\w+/=:;,]/g, '')}["${escapeText(alternative)}"]`;
}

/** A heading. Level 1 is the title of the page. */
export function asciidocHeading(level: number, text: string): string {
  return `${'='.repeat(level)} ${escapeText(text)}`;
}

/** Free text with strong parts and links, for a paragraph or a list item. */
export function asciidocLine(spans: readonly TextSpan[]): string {
  const printed = spans.map(({ text, strong, target = '' }) => {
    if (/^https?:/i.test(target)) return asciidocLink(text, target);
    // Also escapes `::`, which would turn the line into a description list.
    const words = plainTextUntrimmed(text)
      .replace(syntax, toEntity)
      .replace(/:(?=:)/g, toEntity);
    return strong === true ? `**${words}**` : words;
  });
  return printed.join('').trim();
}

/**
 * Prints a paragraph, prefixed with `{empty}` if its start would be read as a list, admonition or
 * attribute.
 */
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
  return `link:++${target.replaceAll('+', '%2B')}++[${escapeText(label)}]`;
}

/** A table of free text, with a header. */
export function asciidocTable(
  head: readonly string[],
  rows: readonly (readonly string[])[],
): string {
  const printRow = (cells: readonly string[]): string =>
    cells.map((cell) => `|${escapeText(cell)}`).join(' ');
  return ['[%header]', '|===', printRow(head), '', ...rows.map(printRow), '|==='].join('\n');
}

function escapeText(text: string): string {
  return plainText(text).replace(syntax, toEntity);
}

function toEntity(character: string): string {
  return `&#${character.charCodeAt(0)};`;
}
