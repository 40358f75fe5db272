import { expect, it } from 'vitest';
import { withAddressesByName, planWithTexts } from '../../../testing/plans/planned.ts';
import { topology } from '../../../testing/topology-builder.ts';

const withWorkers = (workers: number) =>
  withAddressesByName(topology().stacked(3).workers(workers).build());

it('resets a worker only after it is drained', () => {
  const { titles, steps } = planWithTexts(withWorkers(2), withWorkers(1));
  expect(titles.slice(1)).toEqual(['Remove 1 worker', 'Install the files of the target design']);
  expect(steps('remove-workers')[0]?.run).toMatch(
    /drain .*worker-2; .* && .*delete node .*worker-2' && .*kubeadm reset/,
  );
});
