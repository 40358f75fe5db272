import { expect, it } from 'vitest';
import { externalDesign, planned } from '../../testing/planned.ts';

it('restarts an external etcd one member at a time, waiting for all to be healthy', () => {
  const to = externalDesign(3);
  to.etcdClusters[0]!.electionTimeout = 2000;
  const { titles, steps } = planned(externalDesign(3), to);
  expect(titles.at(-1)).toBe('Restart etcd with its new settings');
  const lines = steps('restart-etcd')[0]?.run.split('\n').slice(3) ?? [];
  expect(lines).toHaveLength(3);
  for (const line of lines) expect(line).toMatch(/restart etcd.*retry .* health --cluster/);
});
