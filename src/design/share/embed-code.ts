export interface Embedded {
  /** Address of the folder that Quorate is served from, with its `/`. */
  readonly base: string;
  /** The encoded design from `carryTopology`. */
  readonly word: string;
  /** Name of the design. */
  readonly name: string;
}

/** The HTML that shows a design in another page, read-only, in the reader's theme and language. */
export function embedCode({ base, word, name }: Embedded): string {
  const src = escaped(`${base}embed.html#${word}`);
  return `<iframe src="${src}" title="${escaped(name)}" width="100%" height="500" loading="lazy" frameborder="0"></iframe>`;
}

/** For an attribute in double quotes. One line, because some wikis end an element with its line. */
function escaped(text: string): string {
  return text
    .replaceAll(/\s+/g, ' ')
    .replaceAll('&', '&amp;')
    .replaceAll('"', '&quot;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;');
}
