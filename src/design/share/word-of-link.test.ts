import { describe, expect, it } from 'vitest';
import { encodedDesignInText, encodedDesignInLink } from './design-in-link.ts';

describe('encoded design in a link', () => {
  it.each([
    ['#quorate1:abc', 'quorate1:abc'],
    ['#d=quorate1:abc', 'quorate1:abc'],
    ['#D%3Dquorate1%3Aabc', 'quorate1:abc'],
    ['https://example.org/a/?b#quorate12:abc', 'quorate12:abc'],
  ])('is found in %s: %s', (link, word) => {
    expect(encodedDesignInLink(link)).toBe(word);
  });

  it.each(['', '#', '#about', 'quorate1:abc', '#quorate:abc', '#x=quorate1:abc'])(
    'is not in %o',
    (link) => {
      expect(encodedDesignInLink(link)).toBeUndefined();
    },
  );
});

describe('pasted text', () => {
  it.each([
    [' https://example.org/a/#quorate1:abc\n', 'quorate1:abc'],
    ['quorate1:abc', 'quorate1:abc'],
    ['see https://example.org/a/#quorate1:abc', undefined],
    ['# quorate1:abc', undefined],
    ['https://example.org/#about', undefined],
    ['', undefined],
  ])('%o contains the encoded design %o', (text, word) => {
    expect(encodedDesignInText(text)).toBe(word);
  });
});
