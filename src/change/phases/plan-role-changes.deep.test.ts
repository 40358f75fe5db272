import { expect, it } from 'vitest';
import { designFromRoles, type CastRole } from '../../testing/generators/cast-design.ts';
import { planWithTexts } from '../../testing/plans/planned.ts';
import { replayPlan } from '../../testing/plans/replay-plan.ts';

const [M, W, E, L] = ['master', 'worker', 'etcd', 'balancer'] as const;
const LW = 'balancing worker';
const none = undefined;

type Roles = readonly (CastRole | undefined)[];

it.each<[string, Roles, Roles]>([
  ['a worker and a master', [M, M, M, W, W, L], [M, M, M, M, W, L]],
  ['two workers and masters at once', [M, W, W, W, L, L], [M, M, M, W, L, L]],
  ['a master and a worker, swapped', [M, M, M, W, L, L], [M, M, W, M, L, L]],
  ['a master and an external etcd member', [M, M, M, E, E, E, L], [M, M, E, E, E, E, L]],
  ['a master and an external etcd member, swapped', [M, M, M, E, E, E, L], [M, M, E, M, E, E, L]],
  ['a load balancer and a master', [M, W, W, L, L, L], [M, W, W, M, L, L]],
  ['a worker beside a load balancer and a master', [M, LW, L, W], [M, M, L, LW]],
])('%s: the host gives up its old role first, in both directions', (_, one, other) => {
  for (const [from, to] of [
    [designFromRoles(one), designFromRoles(other)],
    [designFromRoles(other), designFromRoles(one)],
  ] as const) {
    const { plan, obstacles } = planWithTexts(from, to);
    expect(obstacles).toEqual([]);
    // Ignores `restart-masters`: the last remaining master must restart to drop the flags for
    // several masters, which interrupts the API.
    const moves = plan.steps.filter(({ kind }) => kind !== 'restart-masters');
    expect(moves.some(({ losesApi }) => losesApi)).toBe(false);
    expect(replayPlan(from, plan)).toEqual([]);
  }
});

it('drains and resets a worker right before it joins as a master', () => {
  const { titles, steps } = planWithTexts(
    designFromRoles([M, W, W, L]),
    designFromRoles([M, M, M, L]),
  );
  expect(titles.slice(2)).toEqual([
    'Reset worker host-2, so that it can join as a master',
    'Add master host-2',
    'Reset worker host-3, so that it can join as a master',
    'Add master host-3',
    'Restart the control plane with its new settings',
  ]);
  expect(steps('remove-workers')[0]?.run).toMatch(
    /drain .*host-2; .* && .*delete node.*kubeadm reset/,
  );
});

it('lets a former master join again as a worker', () => {
  const { titles } = planWithTexts(designFromRoles([M, M, M, L]), designFromRoles([M, W, W, L]));
  expect(titles.slice(1, 3)).toEqual(['Remove master host-2', 'Remove master host-3']);
  expect(titles).toContain('Add 2 workers');
});

it('moves a member from the pod of a master to a service, before the masters use it', () => {
  const from = designFromRoles([M, M, M, none, none, L]);
  const { plan, titles } = planWithTexts(from, designFromRoles([M, M, E, E, E, L]));
  const [left, came, used] = [
    'Remove master host-3',
    'Add etcd member e-3',
    'Move the masters',
  ].map((start) => titles.findIndex((title) => title.startsWith(start)));
  expect([left, came, used]).toEqual([left, came, used].toSorted((a = 0, b = 0) => a - b));
  expect(replayPlan(from, plan)).toEqual([]);
});

it('keeps the data of an etcd service when kubeadm resets its host', () => {
  const { steps } = planWithTexts(
    designFromRoles([M, M, E, E, E, L]),
    designFromRoles([M, E, E, E, E, L]),
  );
  expect(steps('remove-master')[0]?.run).toContain(
    'kubeadm reset -f --skip-phases=remove-etcd-member',
  );
});

it('says which hosts cannot change, and does not pretend that they have', () => {
  const [from, to] = [designFromRoles([M, L]), designFromRoles([M, L])];
  to.etcdClusters[0]!.placement = 'external';
  to.links.push({ kind: 'stores-in', id: 'm1-etcd', from: 'm1', to: 'etcd' });
  const { plan, obstacles } = planWithTexts(from, to);
  expect(obstacles).toEqual([expect.stringMatching(/^host-1 cannot change role yet/)]);
  expect(plan.goal.etcdClusters[0]?.placement).toBe('stacked');
});
