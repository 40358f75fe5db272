import { expect, it } from 'vitest';
import { addressed, stackedDesign } from '../testing/planned.ts';
import { topology } from '../testing/topology-builder.ts';
import { checkedPlan } from './checked-plan.ts';
import { planBundle } from './plan-bundle.ts';

it.each(['aws', 'other'] as const)('names only files that it contains (%s)', (provider) => {
  const to = addressed(topology().stacked(3).cloudLoadBalancer(provider).build());
  const files = planBundle(checkedPlan(stackedDesign(3), to), { from: 'a', to: 'b' }, 'en');
  const [plan] = files;
  const named = plan?.content.match(/files-\d+\/[\w./-]*/g) ?? [];
  expect(named.length).toBeGreaterThan(3);
  for (const path of named) {
    expect(files.map((file) => file.path)).toContainEqual(expect.stringContaining(path));
  }
  expect(named.some((path) => path.endsWith('/cloud/'))).toBe(provider === 'aws');
});

it('shows the image registry as code, not with backquotes', () => {
  const [from, to] = [stackedDesign(3), stackedDesign(3)];
  to.cluster.imageRegistry = 'registry.example.com/k8s';
  const [page] = planBundle(checkedPlan(from, to), { from: 'a', to: 'b' }, 'en');
  expect(page?.content).toContain('to `registry.example.com/k8s`');
});
