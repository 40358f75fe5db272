import { expect, it, vi } from 'vitest';
import { isNarrow } from './narrow.ts';

it('asks each window once, and never answers for an earlier window', () => {
  for (const matches of [false, true]) {
    const ofWindow = vi.fn<() => { matches: boolean }>(() => ({ matches }));
    vi.stubGlobal('matchMedia', ofWindow);
    expect([isNarrow(), isNarrow()]).toEqual([matches, matches]);
    expect(ofWindow).toHaveBeenCalledTimes(1);
  }
});
