import { expect, it } from 'vitest';
import { firewallUnit } from '../../bundle/network/firewall.ts';
import type { Topology } from '../../design/model/topology.ts';
import { hostsForPlan, type HostOrigin } from '../../testing/hosts/plan-hosts.ts';
import { withAddressesByName } from '../../testing/plans/planned.ts';
import { topology } from '../../testing/topology-builder.ts';

function design(masters: number, { workers = 0, hostFirewall = true } = {}): Topology {
  const built = topology().stacked(masters).workers(workers).loadBalancers(1).build();
  built.network.hostFirewall = hostFirewall;
  return withAddressesByName(built);
}

/** Two masters, of which the second is the worker of `design(1, { workers: 1 })`. */
function promoted(): Topology {
  const built = design(2);
  const host = built.hosts.find(({ name }) => name === 'master-2');
  Object.assign(host ?? {}, { name: 'worker-1', addresses: ['10.0.0.41'] });
  return built;
}

/**
 * Returns the hosts that run the rules after the plan, and after its rollback.
 * @param turnedOn hosts on which the operator has started the rules
 */
function hostsWithRules(from: Topology, to: Topology, origin: HostOrigin, turnedOn: string[] = []) {
  const hosts = hostsForPlan(from, to, origin);
  for (const name of turnedOn) hosts.write(name, `running/${firewallUnit}`);
  const running = (): string[] =>
    Object.keys(hosts.state()).flatMap((key) =>
      key.endsWith(`/running/${firewallUnit}`) ? key.split(' ', 1) : [],
    );
  const { steps } = hosts.plan;
  expect(steps.length).toBeGreaterThan(1);
  for (const { run, check } of steps) expect(hosts.carryOut([...run, ...check])).toBeUndefined();
  const after = running().toSorted();
  for (const { undo } of steps.toReversed()) expect(hosts.carryOut(undo)).toBeUndefined();
  return { after, undone: running().toSorted() };
}

it.each(['copied', 'handwritten'] as const)('starts the rules only on a new host: %s', (origin) => {
  expect(hostsWithRules(design(1), design(2), origin)).toEqual({ after: ['master-2'], undone: [] });
});

it('starts them on running hosts if the target turns the setting on', () => {
  expect(hostsWithRules(design(1, { hostFirewall: false }), design(1), 'copied')).toEqual({
    after: ['master-1'],
    undone: [],
  });
});

it('unloads them in a rollback, also if a copy had brought their files', () => {
  const hosts = hostsForPlan(design(1, { hostFirewall: false }), design(1), 'quorate');
  const [path, rules] = ['/etc/nftables.d/k8s-ha-master.nft', 'delete table inet k8s_ha_master\n'];
  hosts.write('master-1', path, rules);
  const { run = [], undo = [] } = hosts.plan.steps.at(-1) ?? {};
  expect(hosts.carryOut([...run, ...undo])).toBeUndefined();
  expect(['home/nft-input', path].map((file) => hosts.read('master-1', file))).toEqual([
    rules,
    rules,
  ]);
});

it('rolls their removal back only where they ran', () => {
  const off = design(2, { hostFirewall: false });
  expect(hostsWithRules(design(2), off, 'copied', ['master-2'])).toEqual({
    after: [],
    undone: ['master-2'],
  });
});

it.each([
  [[], []],
  [['master-1'], ['master-1', 'worker-1']],
])('gives them to a worker that becomes a master as the masters %j run them', (before, after) => {
  expect(hostsWithRules(design(1, { workers: 1 }), promoted(), 'copied', before)).toEqual({
    after,
    undone: before,
  });
});
