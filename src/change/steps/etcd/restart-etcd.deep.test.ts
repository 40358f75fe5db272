import { expect, it } from 'vitest';
import { externalDesign, planWithTexts } from '../../../testing/plans/planned.ts';

it('restarts an external etcd one member at a time, waiting for all to be healthy', () => {
  const to = externalDesign(3);
  to.etcdClusters[0]!.electionTimeout = 2000;
  const { titles, steps } = planWithTexts(externalDesign(3), to);
  expect(titles.at(-1)).toBe('Restart etcd with its new settings');
  const found = steps('restart-etcd')[0]?.run.match(
    /health --cluster|etcd-\d(?= 'systemctl restart)/g,
  );
  expect(found).toEqual(
    ['etcd-1', 'etcd-2', 'etcd-3'].flatMap((name) => ['health --cluster', name]),
  );
});
