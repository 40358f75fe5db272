/**
 * Whether this is Safari or another WebKit browser. Chrome is excluded, although its user agent
 * also contains `AppleWebKit`.
 */
export function isSafari(): boolean {
  return /AppleWebKit(?!.*Chrom)/.test(navigator.userAgent);
}
