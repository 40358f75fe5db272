import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { buildBundle } from '../../bundle/bundle.ts';
import type { Cluster, Topology } from '../../design/model/topology.ts';
import { countCases } from '../../testing/generators/count-cases.ts';
import { withAddressesByName } from '../../testing/plans/planned.ts';
import { topology } from '../../testing/topology-builder.ts';
import { planChange } from '../make-plan.ts';

/** Matches whatever installs a pinned plugin, or names its files. */
const installsPlugin = /pod-network\/|kube-flannel\.yml|flannel-io|helm (?:upgrade|template)/;

const plugin = fc.constantFrom('flannel', 'cilium', 'calico');
const side = fc.record({
  masters: fc.constantFrom(3, 5),
  workers: fc.nat(1),
  vip: fc.constantFrom('10.0.0.100', '10.0.0.101'),
  imageRegistry: fc.constantFrom('', 'registry.example.com/k8s'),
});
type Side = typeof side extends fc.Arbitrary<infer Value> ? Value : never;

function designOf(
  { masters, workers, vip, imageRegistry }: Side,
  cluster: Partial<Cluster>,
): Topology {
  const built = topology().stacked(masters).workers(workers).loadBalancers(2).vip(vip);
  const design = withAddressesByName(built.cluster({ ...cluster, imageRegistry }).build());
  for (const host of design.hosts) host.interface = 'eth0';
  return design;
}

it.each(['flannel', 'cilium', 'calico'])('recognises how a bundle installs %s', (podNetwork) => {
  const design = topology().stacked(1).cluster({ podNetwork }).build();
  const { files } = buildBundle(design, { language: 'en' });
  expect(files.find(({ path }) => path === 'RUNBOOK.md')?.content).toMatch(installsPlugin);
});

it('never installs the pinned network plugin over the running one', async () => {
  const count = countCases(10);
  const installer = fc.constantFrom('kubeadm', 'k3s', 'rke2');
  const version = fc.constantFrom('1.35.4', '1.36.4');
  await fc.assert(
    fc.property(installer, plugin, side, side, version, (id, podNetwork, from, to, next) => {
      const cluster = { installer: id, podNetwork };
      const plan = planChange(
        designOf(from, { ...cluster, kubernetesVersion: '1.35.4' }),
        designOf(to, { ...cluster, kubernetesVersion: next }),
      );
      fc.pre(plan.steps.length > 0);
      count(JSON.stringify([id, podNetwork, plan.steps.map(({ kind }) => kind)]));
      const items = plan.steps.flatMap(({ run, check, undo }) => [...run, ...check, ...undo]);
      expect(JSON.stringify([items, plan.notes])).not.toMatch(installsPlugin);
    }),
    { numRuns: 30 },
  );
});
