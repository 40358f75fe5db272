import { expect, it } from 'vitest';
import { message } from '../../../design/model/message.ts';
import { emptyTopology } from '../../../design/model/topology.ts';
import { serialiseForStorage } from '../../../design/persistence/own-text.ts';
import { undoStepsEndingAt } from './history-storage.ts';

const [first, second, third] = ['first', 'second', 'third'].map((name) => emptyTopology(name));
const step = { topology: first!, label: message({ en: 'Rename' }) };
const row = { topology: second!, past: [step], future: [] };

it('keeps the steps that lead to the stored design', () => {
  expect(undoStepsEndingAt(serialiseForStorage(second!), row)).toEqual({
    past: [step],
    future: [],
  });
});

it('keeps them even if the page closed before it stored the last ones', () => {
  const steps = undoStepsEndingAt(serialiseForStorage(third!), row);
  expect(steps?.past.map(({ topology }) => topology.metadata.name)).toEqual(['first', 'second']);
});
