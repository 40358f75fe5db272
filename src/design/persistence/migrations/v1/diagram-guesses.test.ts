import { expect, it } from 'vitest';
import { withOneMarkPerDiagram } from './diagram-guesses.ts';

const dialed = { kind: 'dialed', place: 'shop', about: 'cp-1' };

it('keeps one mark for all guesses in a diagram', () => {
  const guesses = ['shape', 'members'].map((each) => ({
    kind: `guessed-${each}`,
    place: 'shop',
    about: 'e',
  }));
  expect(withOneMarkPerDiagram({ checks: { leftOut: [...guesses, dialed] } })).toEqual({
    checks: {
      leftOut: [{ kind: 'guessed-drawing', place: 'shop', possiblePassword: 'e' }, dialed],
    },
  });
});

it.each([{}, { checks: 1 }, { checks: { leftOut: [dialed, null] } }])(
  'leaves %j alone',
  (document) => {
    expect(withOneMarkPerDiagram(document)).toBe(document);
  },
);
