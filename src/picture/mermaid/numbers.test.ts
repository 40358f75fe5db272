import { expect, it } from 'vitest';
import { assignStableNumbers } from './numbers.ts';

function numbers(...ids: string[]): number[] {
  return [...assignStableNumbers(ids.map((id) => ({ id }))).values()].toSorted((a, b) => a - b);
}

it('keeps the number in an id', () => {
  expect(assignStableNumbers([{ id: 'master-3' }, { id: 'm-1' }]).get('master-3')).toBe(3);
  expect(assignStableNumbers([{ id: 'master-3' }]).get('master-3')).toBe(3);
});

it('gives others the smallest free number', () => {
  expect(numbers('a', 'b', 'c2')).toEqual([1, 2, 3]);
  expect([...assignStableNumbers([{ id: 'a1' }, { id: 'b1' }])]).toEqual([
    ['a1', 1],
    ['b1', 2],
  ]);
  expect(numbers('x99999999')).toEqual([1]);
});
