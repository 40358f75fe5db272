import { expect, it } from 'vitest';
import { lightToDarkColours, pictureColours } from './colours.ts';

it('has one dark colour for each light one', () => {
  const { cards, ...others } = pictureColours.light;
  const count = Object.keys(others).length + 3 * Object.keys(cards).length;
  expect(lightToDarkColours().size).toBe(count);
});
