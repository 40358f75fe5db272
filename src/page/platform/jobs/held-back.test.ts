import { expect, it } from 'vitest';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { runDiagnostics } from '../../../verdict/diagnostics/run.ts';
import { dropPrematureDiagnostics } from './held-back.ts';

function shownRules(design: Topology): string[] {
  const index = indexTopology(design);
  const found = runDiagnostics(index).filter(({ isGap }) => !isGap);
  return dropPrematureDiagnostics(index, found).map(({ rule }) => rule);
}

it('shows no problem of a sketch, except a value that is typed and wrong', () => {
  const sketch = topology().loadBalancers(2).controlPlanes(1).build();
  expect(shownRules(sketch)).toEqual([]);
  sketch.hosts[0]!.addresses = ['10.0.0.300'];
  expect(shownRules(sketch)).toEqual(['network/ip-invalid']);
});

it('warns of the backup from the first real address on', () => {
  const design = (addressed: number): Topology =>
    topology()
      .profile('production')
      .stacked(3)
      .loadBalancers(2)
      .vip('')
      .with(({ etcdClusters, hosts }) => {
        delete etcdClusters[0]!.backupTarget;
        for (const host of hosts.slice(addressed)) host.addresses = [];
      })
      .build();
  expect(shownRules(design(0))).not.toContain('etcd/no-backup');
  for (const addressed of [1, 4, 5])
    expect(shownRules(design(addressed))).toContain('etcd/no-backup');
});

it.each([2, 3, 4, 5].flatMap((masters) => [0, 1, 2, 3].map((zones) => ({ masters, zones }))))(
  'without a front, $masters masters in $zones zones show the problems that a front leaves',
  ({ masters, zones }) => {
    const design = () =>
      topology()
        .profile('production')
        .zones(zones)
        .stacked(masters)
        .oneSegment()
        .cluster({ endpoint: '' });
    const left = shownRules(design().kubeVip('10.0.0.100').build()).filter(
      (rule) => !/^lb\/|-not-survived$|isolation$/.test(rule),
    );
    expect(shownRules(design().build())).toEqual(left);
    expect(left.some((rule) => rule.includes('/two-'))).toBe(masters === 2 || zones === 2);
  },
);
