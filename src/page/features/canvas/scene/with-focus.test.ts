import { describe, expect, it } from 'vitest';
import { dimLinks, dimmed } from './with-focus.ts';

describe('focus mode', () => {
  const inside = { source: 'a', target: 'a' };
  const all = [inside, { source: 'a', target: 'b' }];

  it('dims links with an unrelated end and leaves the others unchanged', () => {
    const links = dimLinks(all, new Set(['a']));
    expect(links[0]).toBe(inside);
    expect(links[1]).toHaveProperty('className', dimmed);
  });

  it('changes nothing if it is off', () => {
    expect(dimLinks(all, undefined)).toBe(all);
  });
});
