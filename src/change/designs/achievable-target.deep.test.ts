import { expect, it } from 'vitest';
import { planWithTexts, stackedDesign } from '../../testing/plans/planned.ts';

it('skips what only a new cluster can have, says why, and plans the rest', () => {
  const to = stackedDesign(5);
  to.cluster.podSubnets = ['10.99.0.0/16'];
  to.cluster.serviceSubnets = ['10.98.0.0/16'];
  to.cluster.dnsDomain = 'other.local';
  to.cluster.apiServerPort = 7443;
  const { titles, obstacles, plan } = planWithTexts(stackedDesign(3), to);
  expect(obstacles.map((each) => each.split(' ').slice(0, 4).join(' '))).toEqual([
    'The pod network remains',
    'The service network remains',
    'The DNS domain remains',
    'kube-apiserver stays on port',
  ]);
  expect(titles.at(-1)).toBe('Add master master-5');
  expect(plan.goal.cluster.podSubnets).toEqual(['10.244.0.0/16']);
});

it('refuses to replace the only master', () => {
  const to = stackedDesign(1);
  to.hosts.find(({ name }) => name === 'master-1')!.addresses = ['10.0.9.9'];
  const { titles, obstacles } = planWithTexts(stackedDesign(1), to);
  expect([titles, obstacles]).toEqual([
    [],
    [expect.stringContaining('master-1 stays at 10.0.0.21')],
  ]);
});

it('takes no assumed value of the running design for a fact', () => {
  const [from, to] = [stackedDesign(3), stackedDesign(3)];
  from.checks.unknown = [{ fact: 'pod-network' }, { fact: 'kubernetes-version' }];
  to.cluster.podSubnets = ['10.99.0.0/16'];
  to.cluster.kubernetesVersion = '1.36.1';
  const { titles, obstacles } = planWithTexts(from, to);
  expect([titles, obstacles]).toEqual([[], []]);
});

it('stops a plan whose steps would write an assumed value', () => {
  const assumed = (masters: number) => {
    const design = stackedDesign(masters);
    design.checks.unknown = [{ fact: 'service-network' }];
    return design;
  };
  expect(planWithTexts(assumed(3), assumed(5)).obstacles).toEqual([
    expect.stringMatching(/^The plan has no steps yet.*Service CIDR/),
  ]);
  expect(planWithTexts(assumed(3), assumed(5)).plan.steps).toEqual([]);
  expect(planWithTexts(assumed(3), assumed(3)).obstacles).toEqual([]);
});

it('does not start etcd with another data folder, in either direction', () => {
  const moved = stackedDesign(3);
  moved.etcdClusters[0]!.options = [{ name: 'data-dir', value: '/data/etcd' }];
  for (const [from, to] of [
    [stackedDesign(3), moved],
    [moved, stackedDesign(3)],
  ] as const) {
    const { titles, obstacles } = planWithTexts(from, to);
    expect([titles, obstacles]).toEqual([[], [expect.stringContaining('etcd data stays')]]);
  }
});
