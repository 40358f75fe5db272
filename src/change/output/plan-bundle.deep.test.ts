import { expect, it } from 'vitest';
import type { Topology } from '../../design/model/topology.ts';
import { withAddressesByName, stackedDesign, externalDesign } from '../../testing/plans/planned.ts';
import { topology } from '../../testing/topology-builder.ts';
import { checkedPlan } from '../checked-plan.ts';
import { planBundle } from './plan-bundle.ts';

it.each(['aws', 'other'] as const)('names only files that it contains (%s)', (provider) => {
  const to = withAddressesByName(topology().stacked(3).cloudLoadBalancer(provider).build());
  const files = planBundle(checkedPlan(stackedDesign(3), to), { from: 'a', to: 'b' }, 'en');
  const [plan] = files;
  const named = plan?.content.match(/files-\d+\/[\w./-]*/g) ?? [];
  expect(named.length).toBeGreaterThan(3);
  for (const path of named) {
    expect(files.map((file) => file.path)).toContainEqual(expect.stringContaining(path));
  }
  expect(named.some((path) => path.endsWith('/cloud/'))).toBe(provider === 'aws');
});

it('has only the designs, and the files that its steps use', () => {
  const plan = checkedPlan(stackedDesign(3, 1), stackedDesign(3));
  const paths = planBundle(plan, { from: 'a', to: 'b' }, 'en').map(({ path }) => path);
  expect(paths.filter((path) => /^files-1\/(?!hosts)/.test(path)).toSorted()).toEqual([
    'files-1/README.md',
    'files-1/topology.json',
  ]);
});

it('shows the image registry as code, not with backquotes', () => {
  const [from, to] = [stackedDesign(3), stackedDesign(3)];
  to.cluster.imageRegistry = 'registry.example.com/k8s';
  const [page] = planBundle(checkedPlan(from, to), { from: 'a', to: 'b' }, 'en');
  expect(page?.content).toContain('to `registry.example.com/k8s`');
});

const scriptOf = (from: Topology, to: Topology, path = 'change.sh'): string | undefined =>
  planBundle(checkedPlan(from, to), { from: 'a', to: 'b' }, 'en').find((file) => file.path === path)
    ?.content;

it('has a script that asks only before an outage or a step without a way back', () => {
  const confirmedSteps = (from: Topology, to: Topology): string[] =>
    Array.from(
      (scriptOf(from, to) ?? '').matchAll(/^step \d+ '(.*)'\n.*\nconfirm ask /gm),
      ([, title = '']) => title,
    );
  expect(confirmedSteps(stackedDesign(1), stackedDesign(3))).toEqual([]);
  expect(confirmedSteps(stackedDesign(3), externalDesign(3))).toEqual([
    'Remove etcd member master-1',
  ]);
  const kubeVip = withAddressesByName(topology().stacked(3).kubeVip('10.0.0.100').build());
  expect(confirmedSteps(stackedDesign(3), kubeVip)).toEqual([
    'Hand 10.0.0.100 over to the endpoint “kube-vip”',
  ]);
  expect(scriptOf(stackedDesign(3), stackedDesign(3))).toBeUndefined();
});

it('tells an old host from the new one that takes its name', () => {
  const to = stackedDesign(3);
  Object.assign(to.hosts.find(({ name }) => name === 'master-3') ?? {}, {
    addresses: ['10.0.0.29'],
  });
  const script = scriptOf(stackedDesign(3), to);
  expect(script).toMatch(/\.\/on 10\.0\.0\.23 '[^']*kubeadm reset -f'/);
  expect(script).toContain('./on master-3 --send');
  expect(scriptOf(stackedDesign(3), to, 'on')).toContain('master-3) address=10.0.0.29 ');
});

it.each([
  [{ kubernetesVersion: '1.34.9' }, true],
  [{ packageSource: 'https://mirror.example.com/k8s' }, true],
  [{ auditLog: true }, false],
])('has node-packages.sh only if a step needs it: %o', (settings, isNeeded) => {
  const [from, to] = [stackedDesign(3), stackedDesign(3)];
  from.cluster.kubernetesVersion = '1.34.1';
  to.cluster = { ...from.cluster, ...settings };
  expect(scriptOf(from, to, 'tools/node-packages.sh') !== undefined).toBe(isNeeded);
});
