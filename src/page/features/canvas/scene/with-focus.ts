/** CSS class of shapes and links that are unrelated to the selection, in focus mode. */
export const dimmed = 'dimmed';

/** Dims links unless both ends are related to the selection. */
export function dimLinks<T extends { readonly source: string; readonly target: string }>(
  links: readonly T[],
  related: ReadonlySet<string> | undefined,
): readonly T[] {
  return related === undefined
    ? links
    : links.map((link) =>
        related.has(link.source) && related.has(link.target)
          ? link
          : { ...link, className: dimmed },
      );
}
