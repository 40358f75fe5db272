export interface Embedded {
  /** URL of the folder that Quorate is served from, with a trailing `/`. */
  readonly base: string;
  /** What the frame shows, encoded as one word. */
  readonly word: string;
  /** Name of the design. */
  readonly name: string;
  /** Whether the frame is dark for every reader. By default, it has the reader's theme. */
  readonly isDark?: boolean;
}

/** The HTML that shows a design in another page, read-only, in the reader's language. */
export function embedIframeHtml({ base, word, name, isDark }: Embedded): string {
  const src = escapeAttribute(`${base}embed.html${isDark ? '?theme=dark' : ''}#${word}`);
  return `<iframe src="${src}" title="${escapeAttribute(name)}" width="100%" height="500" loading="lazy" frameborder="0"></iframe>`;
}

/**
 * Escapes text for a double-quoted HTML attribute. Line breaks become spaces, because some wikis
 * end an element at a line break.
 */
function escapeAttribute(text: string): string {
  return text
    .replaceAll(/\s+/g, ' ')
    .replaceAll('&', '&amp;')
    .replaceAll('"', '&quot;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;');
}
