/**
 * Returns 1 - value, computed in decimal: the complement of 0.999999 is exactly 0.000001, while 1 -
 * 0.999999 is wrong in the eleventh digit. Small unavailabilities are computed with this function,
 * so their relative error must be tiny.
 */
export function complementOf(probability: number): number {
  if (probability <= 0.5) return 1 - probability;
  const [digits = '', exponent = '0'] = probability.toString().split('e');
  // Numbers from 0.5 to 1 are never printed with an exponent. Anything else is subtracted normally.
  const decimals = digits.split('.')[1];
  if (exponent !== '0' || decimals === undefined) return 1 - probability;
  const complement = 10n ** BigInt(decimals.length) - BigInt(decimals);
  return Number(`${complement}e-${decimals.length}`);
}
