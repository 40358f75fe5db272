/** Height of a row in CSS pixels. Larger on touch screens, as in the style sheet. */
export const rowHeight =
  'matchMedia' in globalThis && matchMedia('(pointer: coarse)').matches ? 44 : 28;
/** Rows rendered beyond the edges, so that scrolling shows no gap. */
const beyond = 8;

/**
 * Indexes of the rows to render: those in view, a few around them, and the focused row, which would
 * lose the focus otherwise.
 */
export function drawnRows(
  count: number,
  scrollTop: number,
  height: number,
  kept: number,
): readonly number[] {
  const first = Math.max(0, Math.floor(scrollTop / rowHeight) - beyond);
  const last = Math.min(count, Math.ceil((scrollTop + height) / rowHeight) + beyond);
  const drawn = Array.from({ length: Math.max(0, last - first) }, (_unused, at) => first + at);
  if (kept < 0 || kept >= count || (kept >= first && kept < last)) return drawn;
  return kept < first ? [kept, ...drawn] : [...drawn, kept];
}

/** Scroll position that makes a row completely visible. Unchanged if it already is. */
export function scrollTopFor(at: number, scrollTop: number, height: number): number {
  const top = at * rowHeight;
  if (top < scrollTop) return top;
  return top + rowHeight > scrollTop + height ? top + rowHeight - height : scrollTop;
}
