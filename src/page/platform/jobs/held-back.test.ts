import { expect, it } from 'vitest';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { runDiagnostics } from '../../../verdict/diagnostics/run.ts';
import { dueDiagnostics } from './held-back.ts';

function shown(design: Topology): string[] {
  const index = indexTopology(design);
  const found = runDiagnostics(index).filter(({ isGap }) => !isGap);
  return dueDiagnostics(index, found).map(({ rule }) => rule);
}

it('shows no problem of a sketch, except a value that is typed and wrong', () => {
  const sketch = topology().loadBalancers(2).controlPlanes(1).build();
  expect(shown(sketch)).toEqual([]);
  sketch.hosts[0]!.addresses = ['10.0.0.300'];
  expect(shown(sketch)).toEqual(['network/ip-invalid']);
});

it('warns of the backup only when nothing is left to fill in', () => {
  const design = (vip: string): Topology =>
    topology()
      .profile('production')
      .stacked(3)
      .loadBalancers(2)
      .vip(vip)
      .cluster({ endpoint: '' })
      .with(({ etcdClusters }) => {
        delete etcdClusters[0]!.backupTarget;
      })
      .build();
  expect(shown(design(''))).not.toContain('etcd/no-backup');
  expect(shown(design('10.0.0.100'))).toContain('etcd/no-backup');
});
