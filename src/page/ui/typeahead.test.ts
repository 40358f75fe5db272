import { describe, expect, it } from 'vitest';
import { findByPrefix, isTypeaheadKey, extendTypedWord } from './typeahead.ts';

const LABELS = ['README.md', 'ansible', 'hosts', 'haproxy.cfg', 'Runbook', '架构.md'];

describe('findByPrefix', () => {
  it('moves from match to match when a letter is repeated', () => {
    expect(findByPrefix(LABELS, 'h', 0)).toBe(2);
    expect(findByPrefix(LABELS, 'hh', 2)).toBe(3);
    expect(findByPrefix(LABELS, 'hhh', 3)).toBe(2);
  });

  it('stays on the current match while more letters match', () => {
    expect(findByPrefix(LABELS, 'ha', 3)).toBe(3);
    expect(findByPrefix(LABELS, 'ha', 0)).toBe(3);
  });

  it('ignores case, supports any script, and reports no match', () => {
    expect(findByPrefix(LABELS, 'RUN', 0)).toBe(4);
    expect(findByPrefix(LABELS, '架', 0)).toBe(5);
    expect(findByPrefix(LABELS, 'zz', 0)).toBe(-1);
    expect(findByPrefix([], 'a', 0)).toBe(-1);
  });
});

it('ignores shortcuts and the space bar', () => {
  const key = { key: 'a', ctrlKey: false, metaKey: false, altKey: false };
  expect(isTypeaheadKey(key)).toBe(true);
  expect(isTypeaheadKey({ ...key, ctrlKey: true })).toBe(false);
  expect(isTypeaheadKey({ ...key, key: ' ' })).toBe(false);
  expect(isTypeaheadKey({ ...key, key: 'Home' })).toBe(false);
});

it('leaves digits, signs and capitals to the page, except within a word', () => {
  const key = { ctrlKey: false, metaKey: false, altKey: false, shiftKey: false, timeStamp: 5000 };
  const nothing = { word: '', time: Number.NEGATIVE_INFINITY };
  const begun = { word: 'lb-', time: 4900 };
  expect(extendTypedWord(nothing, { ...key, key: '架' }, true)).toBe('架');
  expect(extendTypedWord(nothing, { ...key, key: '1' }, true)).toBeUndefined();
  expect(extendTypedWord(nothing, { ...key, key: '?' }, true)).toBeUndefined();
  expect(extendTypedWord(nothing, { ...key, key: 'E', shiftKey: true }, true)).toBeUndefined();
  expect(extendTypedWord(begun, { ...key, key: '1' }, true)).toBe('lb-1');
  expect(extendTypedWord({ ...begun, time: 1000 }, { ...key, key: '1' }, true)).toBeUndefined();
  expect(extendTypedWord(nothing, { ...key, key: '1' }, false)).toBe('1');
  expect(extendTypedWord(begun, { ...key, key: ' ' }, false)).toBe('lb- ');
  expect(extendTypedWord(nothing, { ...key, key: ' ' }, false)).toBeUndefined();
});
