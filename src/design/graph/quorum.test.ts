import { describe, expect, it } from 'vitest';
import { failureTolerance, quorumSize } from './quorum.ts';

describe('quorum', () => {
  it('matches the table in the etcd FAQ', () => {
    const sizes = [1, 2, 3, 4, 5, 6, 7];
    expect(sizes.map(quorumSize)).toEqual([1, 2, 2, 3, 3, 4, 4]);
    expect(sizes.map(failureTolerance)).toEqual([0, 0, 1, 1, 2, 2, 3]);
    expect(failureTolerance(0)).toBe(0);
  });
});
