import { expect, it } from 'vitest';
import { externalDesign, planWithTexts, stackedDesign } from '../../../testing/plans/planned.ts';
import { topology } from '../../../testing/topology-builder.ts';

it('removes member and node through running hosts', () => {
  const [step] = planWithTexts(stackedDesign(3), stackedDesign(3), ['host-m1']).steps(
    'remove-dead-host',
  );
  expect(step?.run).toContain('grep -F "https://10.0.0.21:2380"');
  expect(step?.run).toContain('kubectl delete node --ignore-not-found master-1');
  expect(step?.run).not.toContain('./on master-1');
  // The removal is skipped if etcd no longer lists the member, as after a restore on the remaining
  // masters.
  expect(step?.run).toContain('{ [ -z "$id" ] || retry etcd_ctl member remove');
});

it.each([
  [
    topology().stacked(3).externalLoadBalancer().build(),
    'Ask the network team to remove `10.0.0.12:6443` from the pool of “f5”.',
  ],
  [
    topology().controlPlanes(3).externalEtcd(3).cloudLoadBalancer().build(),
    'set its targets to: master-1, master-3.',
  ],
])('removes a lost master from the load balancer outside the hosts', (design, text) => {
  const [step] = planWithTexts(design, design, ['host-m2']).steps('remove-dead-host');
  expect(step?.run).toContain(text);
});

it('adds no member before the lost one is removed', () => {
  const { titles } = planWithTexts(externalDesign(3), externalDesign(5), ['host-e2']);
  expect(titles.filter((title) => title.includes('etcd-'))).toEqual([
    'Remove the lost host etcd-2 from the cluster',
    'Add etcd member etcd-2',
    'Add etcd member etcd-4',
    'Add etcd member etcd-5',
  ]);
});

it('removes a lost load balancer only from the files', () => {
  const { titles } = planWithTexts(stackedDesign(3), stackedDesign(3), ['host-lb2']);
  expect(titles).toEqual([
    'Save a snapshot and check the cluster',
    'Prepare the existing hosts for the new ones',
    'Add load balancer lb-2',
  ]);
});

it('lets ssh forget the key of a lost host whose address a new one gets', () => {
  const added = (dead: string, kind: 'add-master' | 'add-load-balancer' | 'add-etcd-member') => {
    const design = dead.startsWith('host-e') ? externalDesign(3) : stackedDesign(3);
    return planWithTexts(design, design, [dead]).steps(kind)[0]?.run ?? '';
  };
  for (const run of [
    added('host-m2', 'add-master'),
    added('host-lb2', 'add-load-balancer'),
    added('host-e2', 'add-etcd-member'),
  ]) {
    expect(run).toMatch(/^\$ \.\/on \S+ --forget$/m);
    expect(run.indexOf('--forget')).toBeLessThan(run.indexOf('--send'));
  }
  const [other] = planWithTexts(stackedDesign(3), stackedDesign(5), ['host-m2'])
    .steps('add-master')
    .slice(1);
  expect(other?.run).not.toContain('--forget');
});
