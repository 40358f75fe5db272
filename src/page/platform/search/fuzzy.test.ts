import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { fuzzyMatch } from './fuzzy.ts';

const score = (query: string, text: string): number => fuzzyMatch(query, text)?.score ?? 0;
const matchedParts = (query: string, text: string): string[] =>
  (fuzzyMatch(query, text)?.ranges ?? []).map(([start, end]) => text.slice(start, end));

describe('fuzzyMatch', () => {
  it('ranks whole text first, then word starts, then other parts', () => {
    const text = 'Zoom to selection';
    expect(score('zoom to selection', text)).toBeGreaterThan(score('zoom', text));
    expect(score('zoom', text)).toBeGreaterThan(score('sel', text));
    expect(score('sel', text)).toBeGreaterThan(score('lect', text));
    expect(score('lect', text)).toBeGreaterThan(score('zts', text));
    expect(score('zts', text)).toBeGreaterThan(0);
  });

  it('accepts words in any order, but requires all of them', () => {
    expect(matchedParts('selection zoom', 'Zoom to selection')).toEqual(['Zoom', 'selection']);
    expect(fuzzyMatch('zoom away', 'Zoom to selection')).toBeUndefined();
  });

  it('finds Chinese text and full-width letters', () => {
    expect(matchedParts('对齐', '左对齐')).toEqual(['对齐']);
    expect(matchedParts('ｚｏｎｅ', 'add Zone')).toEqual(['Zone']);
    expect(score('缩选', '缩放到所选')).toBeGreaterThan(0);
  });

  it('finds numbers in names: m3 matches master-3', () => {
    expect(matchedParts('m3', 'master-3')).toEqual(['m', '3']);
    expect(score('10.0.1.1', '10.0.1.11')).toBeGreaterThan(0);
  });

  it('does not match scattered letters', () => {
    expect(fuzzyMatch('oml', 'Zoom to selection')).toBeUndefined();
    expect(fuzzyMatch('', 'anything')).toBeUndefined();
    expect(fuzzyMatch('  ', 'anything')).toBeUndefined();
  });

  it('marks positions in the original text, in any script', async () => {
    await fc.assert(
      fc.property(
        fc.string({ unit: 'grapheme', maxLength: 40 }),
        fc.nat(),
        fc.nat(),
        (text, a, b) => {
          const letters = Array.from(text);
          const part = letters
            .slice(a % (letters.length + 1))
            .slice(0, 1 + (b % 5))
            .join('');
          const found = fuzzyMatch(part, text);
          expect(found !== undefined || part.trim() === '').toBe(true);
          let last = -1;
          for (const [start, end] of found?.ranges ?? []) {
            expect(start).toBeGreaterThan(last);
            expect(end).toBeGreaterThan(start);
            expect(end).toBeLessThanOrEqual(text.length);
            last = end;
          }
        },
      ),
    );
  });

  it('finishes even with countless possible matches', () => {
    const text = 'a '.repeat(2000);
    expect(matchedParts('a'.repeat(100), text)).toHaveLength(100);
    expect(fuzzyMatch(`${'a'.repeat(100)}b`, text)).toBeUndefined();
  });
});
