import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';
import type { Cluster } from '../../../design/model/topology.ts';
import { planWithTexts, withAddressesByName } from '../../../testing/plans/planned.ts';
import { remoteCommands } from '../../../testing/plans/replay-checks.ts';
import { topology } from '../../../testing/topology-builder.ts';

function planFor(cluster: Partial<Cluster> = {}) {
  const nodes = () => topology().cluster(cluster).stacked(3).workers(1);
  const to = withAddressesByName(nodes().loadBalancers(2).vip('10.0.0.11').build());
  to.hosts.find(({ name }) => name === 'lb-1')!.addresses = ['10.0.0.4'];
  return planWithTexts(withAddressesByName(nodes().loadBalancers(1).build()), to);
}

it('renumbers the load balancer before its partner starts', () => {
  expect(planFor().titles).toEqual([
    'Save a snapshot and check the cluster',
    'Give lb-1 the second address 10.0.0.4',
    'Make 10.0.0.11 the VIP',
    'Prepare the existing hosts for the new ones',
    'Add load balancer lb-2',
    'Install the files of the target design',
  ]);
});

it('says how long the API is away, and warns of other services', () => {
  const { plan, steps } = planFor();
  expect(plan.steps.filter(({ losesApi }) => losesApi)).toMatchObject([{ kind: 'keep-address' }]);
  expect(steps('keep-address')[0]?.warnings).toEqual([
    expect.stringContaining('unavailable at 10.0.0.11 for about 9 s'),
    expect.stringContaining('other services at 10.0.0.11'),
  ]);
});

it('frees the address before install.sh in a plan without commands', () => {
  const [step] = planFor({ installer: 'k3s' }).steps('keep-address');
  expect(step?.run).toMatch(/^Permanently remove 10\.0\.0\.11 .*\n.*install\.sh.*hosts\/lb-1/m);
  expect(step?.warnings[0]).toContain('after install.sh finishes on that host');
});

it('has no steps in a cloud', () => {
  expect(planFor({ environment: 'aws' }).titles).toEqual([]);
});

it.each([
  ['0.0.0.0:6443', '0', true],
  ['10.0.0.111:6443', '0', true],
  ['10.0.0.11:6443', '1', true],
  ['10.0.0.11:6443', '0', false],
])('checks a program at %s, with ip_nonlocal_bind=%s', (socket, setting, passes) => {
  const { check = '' } = planFor().steps('add-address')[0] ?? {};
  const found = remoteCommands(check).find(({ command }) => command.includes('nonlocal'));
  const host = `ss() { echo "LISTEN 0 128 ${socket} 0.0.0.0:*"; }; cat() { echo ${setting}; }`;
  expect(spawnSync('sh', ['-c', `${host}; eval ${found!.command}`]).status === 0).toBe(passes);
});
