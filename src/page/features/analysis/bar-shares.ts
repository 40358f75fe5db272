/**
 * Bar lengths from 0 to 1 on a logarithmic scale, for counts of very different size. A count of 0
 * has no bar, a count of 1 a short one.
 */
export function barShares(counts: readonly bigint[]): number[] {
  const magnitudes = counts.map((count) => (count <= 0n ? 0 : 0.5 + magnitude(count)));
  const most = Math.max(...magnitudes, 1);
  return magnitudes.map((each) => each / most);
}

/** Decimal logarithm of a bigint, which can be too large for `Number`. */
function magnitude(count: bigint): number {
  const text = count.toString();
  return text.length - 1 + Math.log10(Number(`${text.slice(0, 1)}.${text.slice(1, 15) || '0'}`));
}
