/**
 * Text rules that all printers share: which characters a file may contain, how free text becomes
 * one line, and how a comment is wrapped.
 */

/**
 * A value that a format cannot express, or that could be read as syntax of the file. Printers throw
 * this error instead of changing the value, because a path or an address that was silently altered
 * is worse than none. User text goes through {@link plainText} or a slug first. After that, only
 * characters that a format cannot escape cause the error (a dollar in NGINX, a double quote in
 * keepalived).
 */
export class UnprintableError extends Error {
  /** The format that rejected the value, for example `nginx`. */
  readonly format: string;
  readonly value: string;

  constructor(format: string, value: string, reason: string) {
    super(`${format}: ${reason}: ${JSON.stringify(value.slice(0, 120))}`);
    this.name = 'UnprintableError';
    this.format = format;
    this.value = value;
  }
}

// Control characters, line and paragraph separators, direction marks and overrides ("Trojan
// source"), invisible joiners that change no glyph, byte order mark, lone surrogates and
// noncharacters (systemd rejects a whole line for the last two). U+200C and U+200D stay: Persian
// and emoji sequences need them.
const UNPRINTABLE =
  /\p{Cc}|\p{Zl}|\p{Zp}|\p{Cs}|\p{Noncharacter_Code_Point}|[\u061c\u180e\u200b\u200e\u200f\u202a-\u202e\u2060-\u2064\u2066-\u206f\ufeff\ufff9-\ufffb]/u;
const UNPRINTABLE_ALL = new RegExp(UNPRINTABLE.source, 'gu');
const BREAKS = /[\t\n\v\f\r\u0085\u2028\u2029]+/gu;

/**
 * Whether the text has only characters that are safe in a file that people read and programs parse.
 */
export function isPrintable(text: string): boolean {
  return !UNPRINTABLE.test(text);
}

/** Direction marks and characters without width, which copied text often has. */
const INVISIBLE_MARK =
  /[\u061c\u180e\u200b\u200e\u200f\u202a-\u202e\u2060-\u2064\u2066-\u206f\ufeff]/u;

/**
 * Converts free text to one harmless line for a reader: line breaks and tabs become spaces, invisible
 * marks are dropped, other unprintable characters become U+FFFD, and both ends are trimmed. The
 * result is printable (see {@link isPrintable}).
 */
export function plainText(text: string): string {
  return plainTextUntrimmed(text).trim();
}

/** Like {@link plainText} for a part of a line, whose blanks at both ends stay. */
export function plainTextUntrimmed(text: string): string {
  return text
    .replace(BREAKS, ' ')
    .replace(UNPRINTABLE_ALL, (found) => (INVISIBLE_MARK.test(found) ? '' : '\ufffd'));
}

/**
 * Like {@link plainText} for a config, where invisible marks also become U+FFFD. Installed hosts have
 * these bytes, and other ones would count as a change of the cluster.
 */
export function configText(text: string): string {
  return text.replace(BREAKS, ' ').replace(UNPRINTABLE_ALL, '\ufffd').trim();
}

/**
 * The text itself, if it is printable.
 * @throws UnprintableError otherwise
 */
export function requirePrintable(format: string, text: string): string {
  if (!isPrintable(text)) {
    throw new UnprintableError(format, text, 'a control or invisible character');
  }
  return text;
}

/**
 * Returns the text itself if it matches the pattern. For words that the program writes (keywords,
 * section names) or that a slug has made.
 * @throws UnprintableError otherwise
 */
export function requireMatch(format: string, text: string, pattern: RegExp, what: string): string {
  if (!pattern.test(text)) throw new UnprintableError(format, text, `not a ${what}`);
  return text;
}

/**
 * A number as digits.
 * @throws UnprintableError for NaN and the infinities
 */
export function formatDecimal(format: string, value: number): string {
  if (!Number.isFinite(value)) throw new UnprintableError(format, String(value), 'not a number');
  return String(value);
}

/** Length in bytes when written as UTF-8. */
export function utf8Length(text: string): number {
  let bytes = 0;
  for (const character of text) {
    const code = character.codePointAt(0) ?? 0;
    bytes += code < 0x80 ? 1 : code < 0x800 ? 2 : code < 0x10000 ? 3 : 4;
  }
  return bytes;
}

/** Truncates text to at most `maxBytes` bytes of UTF-8, at a code point boundary. */
export function truncateUtf8(text: string, maxBytes: number): string {
  let bytes = 0;
  let kept = '';
  for (const character of text) {
    bytes += utf8Length(character);
    if (bytes > maxBytes) break;
    kept += character;
  }
  return kept;
}

const COMMENT_WIDTH = 96;

/**
 * Prints a comment as whole lines, each starting with the prefix. Line breaks inside the text
 * become spaces. Then the text is wrapped at {@link COMMENT_WIDTH} code points, because nginx fails
 * on a comment beyond 4096 bytes and keepalived cuts lines at 1024. No line ends in a backslash,
 * which systemd and keepalived would read as a continuation.
 */
export function commentLines(text: string, prefix: string): string[] {
  const lines: string[] = [];
  let [line, width] = ['', 0];
  const add = (part: string, length: number): void => {
    line += part;
    width += length;
  };
  const flush = (): void => {
    const body = line.trim();
    if (body !== '') lines.push(`${prefix} ${body.endsWith('\\') ? `${body}.` : body}`);
    [line, width] = ['', 0];
  };
  const plain = configText(text);
  // Most comments fit into one line, and need no splitting.
  for (const word of plain.length <= COMMENT_WIDTH ? [plain] : plain.split(' ')) {
    const length = /[^ -~]/.test(word) ? [...word].length : word.length;
    if (width > 0 && width + 1 + length > COMMENT_WIDTH) flush();
    if (width > 0) add(' ', 1);
    if (length <= COMMENT_WIDTH) add(word, length);
    else {
      for (const character of word) {
        if (width >= COMMENT_WIDTH) flush();
        add(character, 1);
      }
    }
  }
  flush();
  return lines;
}

/** Several comments in a row: see {@link commentLines}. */
export function commentBlock(texts: readonly string[], prefix: string): string[] {
  return texts.flatMap((text) => commentLines(text, prefix));
}

/**
 * Joins lines with LF. The last line also ends in LF, because HAProxy rejects a file without it.
 */
export function joinFileLines(lines: readonly string[]): string {
  return `${lines.join('\n')}\n`;
}

/** Matches a character with the Unicode property East Asian Width W or F: twice as wide as a letter. */
export const wideCharacter =
  /[\u1100-\u115f\u2e80-\ua4cf\uac00-\ud7a3\uf900-\ufaff\ufe30-\ufe6f\uff00-\uff60\uffe0-\uffe6\u{20000}-\u{3fffd}]/u;
