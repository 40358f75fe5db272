import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { changedLines } from './changed-lines.ts';

const joinLines = (...lines: readonly string[]): string =>
  lines.map((line) => `${line}\n`).join('');

describe('changedLines', () => {
  it('ignores different line endings', () => {
    expect(changedLines(joinLines('a', 'b'), 'a\r\nb')).toEqual({ changed: [], removed: 0 });
  });

  it('marks a replaced line and counts the removed one', () => {
    expect(changedLines(joinLines('a', 'b', 'c'), joinLines('a', 'B', 'c'))).toEqual({
      changed: [2],
      removed: 1,
    });
  });

  it('marks only inserted lines', () => {
    expect(changedLines(joinLines('a', 'b'), joinLines('a', 'x', 'y', 'b'))).toEqual({
      changed: [2, 3],
      removed: 0,
    });
  });

  it('marks nothing if lines were only removed', () => {
    expect(changedLines(joinLines('a', 'b', 'c'), joinLines('a', 'c'))).toEqual({
      changed: [],
      removed: 1,
    });
  });

  it('keeps unchanged lines between two changes', () => {
    const before = joinLines('server a', 'server b', 'server c', 'timeout 1');
    const after = joinLines('server a2', 'server b', 'server c', 'server d', 'timeout 2');
    expect(changedLines(before, after)).toEqual({ changed: [1, 4, 5], removed: 2 });
  });

  it('marks every line of a new text', () => {
    expect(changedLines('', joinLines('a', 'b'))).toEqual({ changed: [1, 2], removed: 0 });
  });

  it('handles long texts without common lines', () => {
    const lines = (prefix: string): string =>
      joinLines(...Array.from({ length: 20_000 }, (_unused, n) => `${prefix}${n}`));
    const { changed, removed } = changedLines(lines('a'), lines('b'));
    expect([changed.length, removed]).toEqual([20_000, 20_000]);
  });

  it('leaves common lines unmarked in a long rewritten text', () => {
    const lines = (mark: string): string =>
      joinLines(...Array.from({ length: 6000 }, (_unused, n) => (n % 2 === 0 ? `${n}` : mark + n)));
    expect(changedLines(lines('a'), lines('b')).changed.length).toBe(3000);
  });

  it('leaves only a subsequence of the old text unmarked', () => {
    const lines = fc.array(fc.constantFrom('a', 'b', 'c', 'd'), { maxLength: 12 });
    fc.assert(
      fc.property(lines, lines, (before, after) => {
        const { changed, removed } = changedLines(joinLines(...before), joinLines(...after));
        const kept = after.filter((_line, at) => !changed.includes(at + 1));
        let from = 0;
        for (const line of kept) {
          const found = before.indexOf(line, from);
          expect(found).toBeGreaterThanOrEqual(from);
          from = found + 1;
        }
        expect(removed).toBe(before.length - kept.length);
      }),
    );
  });
});
