/** A new text of a file with the line ends of the old one. Otherwise git shows every line as changed. */
export function withLineEndsOf(before: string, text: string): string {
  const isWindows = before.includes('\r\n') && !/(?<!\r)\n/.test(before);
  return isWindows ? text.replaceAll(/\r?\n/g, '\r\n') : text;
}
