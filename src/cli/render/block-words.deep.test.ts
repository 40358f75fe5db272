import { expect, it } from 'vitest';
import { pictureFileName, parseMarkerArguments, formatMarkerArguments } from './block-words.ts';

it.each([
  'prod.json --view canvas --theme both --ports --fail host:lb-1',
  'prod.json view=canvas theme=both ports fail=host:lb-1',
  'view=canvas theme=both prod.json ports --fail=host:lb-1',
])('reads %s', (line) => {
  const read = parseMarkerArguments(line.split(' '));
  expect(read).toMatchObject({
    positionals: ['prod.json'],
    values: { view: 'canvas', ports: true },
  });
  expect(pictureFileName(read)).toBe('prod-both-ports-fail-host-lb-1.svg');
  expect(formatMarkerArguments(read)).toBe('prod.json view=canvas theme=both ports fail=host:lb-1');
});

it('names a misspelt option', () => {
  expect(() => parseMarkerArguments(['prod.json', 'veiw=canvas'])).toThrow(
    'veiw=canvas is not an option',
  );
});
