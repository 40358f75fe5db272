import { expect, it } from 'vitest';
import { externalDesign, planWithTexts } from '../../../testing/plans/planned.ts';
import { newestEtcdPatch } from '../../../design/model/releases/etcd.ts';
import type { Topology } from '../../../design/model/topology.ts';

const designWithEtcdVersion = (version: string): Topology => {
  const design = externalDesign(3);
  design.etcdClusters[0]!.version = version;
  return design;
};

it('includes the patch release that the next minor version requires', () => {
  const { titles, steps } = planWithTexts(
    designWithEtcdVersion('3.5.16'),
    designWithEtcdVersion('3.6.14'),
  );
  expect(titles.slice(1, 3)).toEqual([
    `Upgrade etcd to ${newestEtcdPatch(5)}`,
    'Upgrade etcd to 3.6.14',
  ]);
  expect(steps('upgrade-etcd')[1]?.run).toMatch(
    /etcd-1 'sh -s 3\.6\.14' <files-\d\S+etcd-install\.sh/,
  );
});

it('does not downgrade', () => {
  const { titles, obstacles } = planWithTexts(
    designWithEtcdVersion('3.6.14'),
    designWithEtcdVersion('3.5.32'),
  );
  expect([titles, obstacles]).toEqual([[], [expect.stringContaining('etcd stays at 3.6.14')]]);
});
