import { expect, it } from 'vitest';
import { indexTopology } from '../design/graph/topology-index.ts';
import type { Topology } from '../design/model/topology.ts';
import type { FactId } from '../design/model/provenance/unknown-facts.ts';
import { haproxyFile, importFiles, keepalivedFile } from '../testing/imports/imported.ts';
import { printedVerdict } from '../testing/verdict/printed-verdict.ts';
import { topology } from '../testing/topology-builder.ts';
import { checkDesign } from '../verdict/diagnostics/run.ts';

const unknown =
  (...facts: FactId[]) =>
  ({ checks }: Topology): void => {
    checks.unknown = facts.map((fact) => ({ fact }));
  };

it('does not begin with more masters than the files have', () => {
  const design = topology().stacked(2).kubeVip('10.0.0.100').with(unknown('masters')).build();
  expect(printedVerdict(design)).toMatch(/^Fails if .*, unless there are more masters/);
});

it('gives an assumed load balancer the doubts of the real one, and never names it', async () => {
  const { topology: design } = await importFiles({
    'haproxy.cfg': haproxyFile({ bind: '10.0.0.100:6443' }),
    'keepalived.conf': keepalivedFile(),
  });
  expect(printedVerdict(design)).toMatch(/^Survives/);
  expect(printedVerdict(design)).not.toContain('lb-2');
});

it.each([
  [
    'control-plane/unusable-setting',
    1,
    topology()
      .cluster({ endpoint: 'CHANGE_ME' })
      .stacked(1)
      .with(unknown('masters', 'load-balancers')),
  ],
  [
    'control-plane/critical-domain',
    1,
    topology()
      .domain('hypervisor', 'hv')
      .controlPlanes(3, { in: ['hv'] })
      .kubeVip('10.0.0.100')
      .with(unknown('etcd-placement')),
  ],
  [
    'failure-domain/hypervisor',
    2,
    topology()
      .domain('hypervisor', 'pve1')
      .domain('hypervisor', 'pve2')
      .stacked(4, { in: ['pve1', 'pve2'] })
      .kubeVip('10.0.0.100')
      .with(unknown('etcd-placement')),
  ],
])('counts %s, which no answer ends', (id, count, design) => {
  const { diagnostics, conditional } = checkDesign(indexTopology(design.build()));
  const counts = [diagnostics, conditional].map(
    (all) => all.filter(({ rule }) => rule === id).length,
  );
  expect(counts).toEqual([count, 0]);
});
