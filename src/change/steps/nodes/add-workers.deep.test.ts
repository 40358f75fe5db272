import { expect, it } from 'vitest';
import { withAddressesByName, planWithTexts } from '../../../testing/plans/planned.ts';
import { topology } from '../../../testing/topology-builder.ts';

const withWorkers = (workers: number) =>
  withAddressesByName(topology().stacked(3).workers(workers).build());

it('adds workers together, after updating only the masters', () => {
  const { titles, steps } = planWithTexts(withWorkers(1), withWorkers(3));
  expect(titles.slice(1)).toEqual([
    'Prepare the existing hosts for the new ones',
    'Add 2 workers',
    // The existing worker gets the new workers in its `/etc/hosts`.
    'Install the files of the target design',
  ]);
  expect(steps('add-workers')[0]?.run.match(/join-values\.sh --worker/g)).toHaveLength(2);
});
