/** Whether this is Safari, or a browser with its engine. Chrome names that engine, too. */
export function isSafari(): boolean {
  return /AppleWebKit(?!.*Chrom)/.test(navigator.userAgent);
}
