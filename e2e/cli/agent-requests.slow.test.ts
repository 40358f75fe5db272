/** Ordinary requests, with the calls that an agent derives from the descriptions of the tools. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { Topology } from '../../src/design/model/topology.ts';
import { connectAgent } from './agent.ts';
import { commandLine } from './command-line.ts';

const { folder } = commandLine();
const read = (file: string): string => readFileSync(path.join(folder, file), 'utf8');
const stored = (file: string) => JSON.parse(read(file)) as Topology;

let agent: Awaited<ReturnType<typeof connectAgent>>;
beforeAll(async () => {
  agent = await connectAgent(folder);
});
afterAll(() => agent.client.close());

async function call(name: string, input: Record<string, unknown>): Promise<string> {
  const { text, isError } = await agent.call(name, input);
  expect({ isError, text }).toMatchObject({ isError: false });
  return text;
}
const design = (file: string, changes: Record<string, unknown>) =>
  call('design', { file, ...changes });

const from = 'stacked-3-zones';
const roles = ['master', 'etcd'];
const three = [1, 2, 3];
/** Masters in three sites that share no subnet. */
const routed = three.map((n) => ({
  name: `cp${n}`,
  roles,
  zone: `dc${n}`,
  address: `10.${n}.0.21`,
}));
const links = 'line:zone-3:yes';
const survives = /^(?:Now: |Verdict unchanged: )?Survives the loss of any one host or zone\./m;

it('“We have three sites with a subnet each, and two load balancers”', async () => {
  const balancers = [1, 2].map((n) => ({
    name: `lb${n}`,
    roles: ['load-balancer'],
    zone: `dc${n}`,
    address: `10.${n}.0.11`,
  }));
  const subnets = three.map((n) => ({ cidr: `10.${n}.0.0/24`, failureDomain: `dc${n}` }));
  const first = await design('sites.json', {
    hosts: [...routed, ...balancers],
    vip: '10.1.0.10',
    survive: 'zone,host',
    set: { 'network.hostSubnets': subnets },
  });
  expect(first).toContain('lb2 cannot take over api-vip');
  expect(first).toContain('apply “front:dns”: Use a DNS name for two load balancers (recommended)');
  const [, id] = /^Next step: apply “(.*?)”.* Ask the user first\.$/m.exec(first) ?? [];
  const second = await design('sites.json', { apply: [id, links] });
  expect(second).toMatch(survives);
  expect(stored('sites.json')).toMatchObject({
    hosts: { length: 5 },
    endpoints: [{ kind: 'dns' }],
  });
});

it('“Design it for AWS, in three zones”', async () => {
  const changes = { do: ['endpoint kind=cloud-lb'], set: { 'cluster.environment': 'aws' } };
  expect(await design('aws.json', { hosts: routed, ...changes })).toMatch(survives);
  expect(stored('aws.json').endpoints).toMatchObject([{ kind: 'cloud-lb', provider: 'aws' }]);
});

it('“Upgrade from 1.35 to 1.37”', async () => {
  const version = (number: string) => ({ 'cluster.kubernetesVersion': number });
  await design('old.json', { from, set: version('1.35.3') });
  expect(await design('new.json', { from: 'old.json', set: version('1.37.1') })).toContain(
    'Kubernetes version: 1.35.3 → 1.37.1',
  );
  expect(await call('plan', { from: 'old.json', to: 'new.json' })).toMatch(
    /Upgrade the masters to Kubernetes 1\.36[^]*Upgrade the masters to Kubernetes 1\.37/,
  );
});

it('“master-2 is lost. Replace it”', async () => {
  await design('running.json', { from });
  const hosts = [{ name: 'master-4', roles, zone: 'zone-b', address: '10.0.0.24' }];
  expect(
    await design('whole.json', { from: 'running.json', hosts, remove: ['master-2'] }),
  ).toContain('master-4 – Added: master, etcd member\n  master-2 – Removed: master, etcd member');
  expect(
    await call('plan', { from: 'running.json', to: 'whole.json', lost: ['master-2'] }),
  ).toMatch(/Remove the lost host master-2[^]*Add master master-4/);
});

it('“We have a pair of F5”', async () => {
  await design('f5.json', { hosts: routed });
  // No address can move between these sites.
  expect(await call('review', { path: 'f5.json' })).not.toContain('kube-vip');
  const pair = 'endpoint kind=external-lb address=10.9.0.10 devices=f5-a in dc1,f5-b in dc2';
  const answer = await design('f5.json', { do: [pair] });
  const [, id] = /apply “(.*?)”: By BGP/.exec(answer) ?? [];
  expect(await design('f5.json', { apply: [id, links] })).toMatch(survives);
  expect(answer).toContain('f5-a (device) in dc1\nf5-b (device) in dc2');
  expect(await design('f5.json', { do: ['move name=f5-b to=dc1'] })).toMatch(
    /^Now: Fails if dc1 is lost/m,
  );
});

it('“Two of our three VMs are on one hypervisor”', async () => {
  const hosts = three.map((n) => ({
    name: `vm${n}`,
    roles,
    address: `10.0.0.2${n}`,
    hypervisor: n < 3 ? 'esx1' : 'esx2',
  }));
  expect(await design('vms.json', { hosts, vip: '10.0.0.10' })).toMatch(/^Fails if esx1 is lost/m);
  expect(await call('review', { path: 'vms.json' })).toContain(
    'vm2 master+etcd 10.0.0.22 hypervisor=esx1',
  );
});

it('“Move etcd to its own hosts”', async () => {
  const hosts = ['a', 'b', 'c'].flatMap((letter, at) => [
    { name: `etcd-${letter}`, roles: ['etcd'], zone: `zone-${letter}`, address: `10.0.0.3${at}` },
    { name: `master-${at + 1}`, roles: ['master'] },
  ]);
  const answer = await design('etcd.json', { from, hosts });
  expect(answer).toMatch(/Now: Survives the loss of any one host or zone\. Needs one VLAN/);
  expect(answer).toContain('Placement: Stacked → External');
  expect(answer).toContain('No errors or warnings');
});

it('“Give me Mermaid for the README and the firewall table, and waive the audit note”', async () => {
  const file = 'docs.json';
  await design(file, { from });
  expect(await call('export', { file, format: 'markdown' })).toMatch(
    /^```mermaid\n---\ntitle: .*\n---\nflowchart [^]*```$/,
  );
  await call('export', { file, to: 'firewall.md', view: 'connections' });
  expect(read('firewall.md')).toMatch(/^\|.*6443/m);
  const [, rule] =
    /apply “(.*?)”: .*audit log/.exec(await call('review', { path: file, notes: true })) ?? [];
  const answer = await design(file, { do: [`waive rule=${rule} reason=The SIEM has it`] });
  expect(answer).toContain('Waived problems: 1.');
});

it('“We use round-robin DNS. Two sites are in Europe, and each master is in rack r1”', async () => {
  const file = 'regions.json';
  const dns = 'endpoint kind=dns address=api.corp.example';
  expect(await design(file, { hosts: routed, do: [dns] })).toMatch(
    /Some requests fail if etcd on cp1/,
  );
  const checked = await design(file, { do: ['endpoint kind=dns healthChecks=true ttl=30'] });
  expect(checked).toMatch(/Time to live.*30/);
  const hosts = (rack: (n: number) => string) =>
    three.map((n) => ({ name: `cp${n}`, region: n < 3 ? 'eu' : 'us', rack: rack(n) }));
  expect(await agent.call('design', { file, hosts: hosts(() => 'r1') })).toEqual({
    isError: true,
    text: expect.stringContaining(
      'r1 is already in dc1, so it cannot also be in dc2. If these are two different locations, give each',
    ),
  });
  await design(file, { hosts: hosts((n) => `dc${n}-r1`) });
  expect(await call('review', { path: file })).toContain(
    'cp2 master+etcd 10.2.0.21 region=eu in dc2 rack=dc2-r1',
  );
});

it('“Drop the load balancers, and use a proxy on each node”', async () => {
  const answer = await design('proxy.json', {
    from,
    do: ['endpoint kind=node-proxy address=api.corp.example'],
  });
  expect(answer).toContain('Now: Survives the loss of any one host or zone (nodes fail over');
  for (const name of ['lb-1', 'lb-2', 'api-vip']) expect(answer).toContain(`${name} – Removed`);
});

it('“zone-c is rented, 40 ms from zone-a, and its firewall allows only 6443”', async () => {
  const file = 'far.json';
  await design(file, { from });
  expect(await call('review', { path: file, list: 'network' })).toContain('network.roundTripTimes');
  const times = [{ from: 'zone-a', to: 'zone-c', milliseconds: 40 }];
  const answer = await design(file, {
    set: {
      'network.roundTripTimes': times,
      'network.firewalls': [{ failureDomain: 'zone-c', allow: ['tcp/6443'] }],
      'zone-c.note': 'Rented until May',
    },
  });
  expect(answer).toContain('The firewall for “zone-c” blocks');
  expect(answer).toContain('note “Rented until May” on zone-c – Added');
  expect(stored(file).network.roundTripTimes.map((each) => each.milliseconds)).toEqual([40]);
});

it('“Use our network and our registry, and draw a dark slide in which zone-a is down”', async () => {
  const file = 'ours.json';
  const set = { 'cluster.imageRegistry': 'registry.corp.example/k8s' };
  expect(await design(file, { from, do: ['addresses network=10.20.0.0/24'], set })).toContain(
    'api-vip – Address: 10.0.0.10 → 10.20.0.10',
  );
  await call('export', { file, to: 'plain.svg' });
  await call('export', { file, to: 'slide.svg', options: { theme: 'dark', fail: 'zone-a' } });
  expect(
    ['plain.svg', 'slide.svg'].map((name) =>
      /fails over from lb-1 to lb-2|zone-a (?:is|fails)/.test(read(name)),
    ),
  ).toEqual([false, true]);
});

it('“We leave zone-c”', async () => {
  expect(await design('kept.json', { from, remove: ['zone-c'] })).toContain(
    'Ask the user: Which zone is master-3 in?',
  );
  const answer = await design('left.json', { from, do: ['remove-all in=zone-c'] });
  expect(answer).toMatch(/^Now: Fails if /m);
  expect(answer).toContain('master-3 – Removed: master, etcd member');
});

it('“Run HAProxy on the masters”', async () => {
  const hosts = three.map((n) => ({ name: `master-${n}`, roles: [...roles, 'load-balancer'] }));
  const answer = await design('haproxy.json', { from, hosts, remove: ['lb-1', 'lb-2'] });
  expect(answer).toMatch(survives);
  expect(answer).toContain('lb-3 on master-1 – Added: load balancer');
});

it('“What does AWS need in front of the masters?”', async () => {
  const set = { 'cluster.environment': 'aws' };
  expect(await design('bare.json', { hosts: routed, set })).toMatch(
    /apply “front:cloud”: Use a cloud load balancer \(recommended\)/,
  );
  expect(await design('bare.json', { apply: ['lb/none'] })).toMatch(survives);
});
