import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { awkwardText } from '../testing/generators/awkward-text.ts';
import {
  commentLines,
  configText,
  formatDecimal,
  isPrintable,
  plainText,
  requirePrintable,
  truncateUtf8,
  UnprintableError,
  utf8Length,
} from './text.ts';

describe('plainText', () => {
  it('joins lines, shows control characters and keeps every script', () => {
    expect(plainText(' a\r\n\tb\u2028c ')).toBe('a b c');
    expect(plainText('x\u202ey\u0000z\ud800')).toBe('xy\ufffdz\ufffd');
    expect(plainText('\u200e Ubuntu\u200b 24.04\ufeff')).toBe('Ubuntu 24.04');
    expect(plainText('می\u200cخواهم')).toBe('می\u200cخواهم');
    expect(plainText('主控 é 👩‍💻 עברית')).toBe('主控 é 👩‍💻 עברית');
  });

  it('is printable and stable for any text', async () => {
    await fc.assert(
      fc.property(awkwardText(), (text) => {
        const once = plainText(text);
        expect(isPrintable(once)).toBe(true);
        expect(plainText(once)).toBe(once);
      }),
    );
  });
});

describe('printable', () => {
  it('throws with the format and the value', () => {
    expect(() => requirePrintable('nginx', 'a\nb')).toThrow(UnprintableError);
    expect(() => requirePrintable('nginx', 'a\nb')).toThrow(
      expect.objectContaining({ format: 'nginx', value: 'a\nb' }),
    );
    expect(requirePrintable('nginx', 'a b')).toBe('a b');
  });

  it('refuses invalid numbers', () => {
    expect(formatDecimal('x', 6443)).toBe('6443');
    expect(() => formatDecimal('x', Number.NaN)).toThrow(UnprintableError);
  });
});

describe('utf8', () => {
  it('measures and truncates like a real encoder', async () => {
    await fc.assert(
      fc.property(fc.string({ unit: 'grapheme' }), fc.nat(40), (text, limit) => {
        expect(utf8Length(text)).toBe(new TextEncoder().encode(text).length);
        const cut = truncateUtf8(text, limit);
        expect(text.startsWith(cut)).toBe(true);
        expect(utf8Length(cut)).toBeLessThanOrEqual(limit);
      }),
    );
  });
});

describe('commentLines', () => {
  it('prefixes every line, avoids a final backslash, and keeps the words', async () => {
    await fc.assert(
      fc.property(awkwardText(), (text) => {
        const lines = commentLines(text, '    !');
        for (const line of lines) {
          expect(line).toMatch(/^ {4}! [^\n\r]*[^\\\s]$/u);
          expect(utf8Length(line)).toBeLessThan(500);
        }
        // Ignores dots and backslashes too, because the printer adds a dot after a backslash that
        // ends a line.
        const squeeze = (part: string): string => part.replace(/[\\.\s]/gu, '');
        const body = lines.map((line) => squeeze(line.slice(6))).join('');
        expect(body).toBe(squeeze(configText(text)));
      }),
    );
  });

  it('wraps at words', () => {
    const lines = commentLines('word '.repeat(40), '#');
    expect(lines).toHaveLength(3);
    expect(lines.every((line) => /^#( word)+$/.test(line))).toBe(true);
    expect(commentLines('C:\\', '#')).toEqual(['# C:\\.']);
    expect(commentLines(' \n ', '#')).toEqual([]);
  });
});
