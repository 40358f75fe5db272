/**
 * Converts `text` to CRLF if the old content `before` uses it. Otherwise git would show every line
 * as changed.
 */
export function withLineEndsOf(before: string, text: string): string {
  const isWindows = before.includes('\r\n') && !/(?<!\r)\n/.test(before);
  return isWindows ? text.replaceAll(/\r?\n/g, '\r\n') : text;
}
