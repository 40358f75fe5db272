import { writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { clientAddressOf } from '../../design/graph/endpoint-target.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import type { Topology } from '../../design/model/topology.ts';
import { importFiles } from '../../testing/imports/imported.ts';
import { printedVerdict } from '../../testing/verdict/printed-verdict.ts';
import { topology } from '../../testing/topology-builder.ts';
import { runCli, workInEmptyFolder } from '../testing/run-here.ts';
import { changeDesign } from './change-design.ts';
import { messageRenderer } from './voice.ts';

workInEmptyFolder();

const change = (design: Topology, changes: Parameters<typeof changeDesign>[1]) =>
  changeDesign(design, changes, messageRenderer('en'));

async function imported(balancers: number, endpoint = '10.8.0.10'): Promise<Topology> {
  const lines = (name: string, count: number, tens: number) =>
    [1, 2, 3]
      .slice(0, count)
      .map((n) => `${name}${n} ansible_host=10.8.0.${tens}${n}\n`)
      .join('');
  const read = await importFiles({
    'inventory.ini': `[haproxy]\n${lines('lb', balancers, 1)}[masters]\n${lines('cp', 3, 2)}`,
    'kubeadm.yaml': `apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\nkubernetesVersion: v1.35.1\ncontrolPlaneEndpoint: ${endpoint}:6443\n`,
  });
  return read.topology;
}

async function printed(design: Topology, command: string, options: string): Promise<string> {
  writeFileSync('design.json', JSON.stringify(design));
  const { out, err, status } = await runCli(`${command} design.json ${options}`);
  expect({ err, isRefused: status === 2 }).toEqual({ err, isRefused: false });
  return out + err;
}

it.each([
  [1, { apply: ['next'] }],
  [1, { apply: ['load-balancers:yes'] }],
  [2, { apply: ['load-balancers:yes'] }],
  [2, { do: ['endpoint kind=vip'] }],
  [2, { do: ['endpoint kind=kube-vip'] }],
  [2, { do: ['endpoint kind=external-lb'] }],
])('keeps the API’s address with %i load balancers and %j', async (balancers, changes) => {
  const after = change(await imported(balancers), changes);
  expect(after.endpoints).toMatchObject([{ address: '10.8.0.10' }]);
  expect(clientAddressOf(indexTopology(after))).toBe('10.8.0.10');
  expect(after.hosts.flatMap(({ addresses }) => addresses)).not.toContain('10.8.0.10');
});

it('prefers a VIP that the user names', async () => {
  expect(change(await imported(2), { vip: '10.8.0.99' }).endpoints).toMatchObject([
    { address: '10.8.0.99' },
  ]);
});

it.each(['10.8.0.21', '198.18.0.7'])(
  'leaves clients at %s, which no VIP can take',
  async (address) => {
    const after = change(await imported(2, address), { apply: ['load-balancers:yes'] });
    expect(after.cluster.endpoint).toBe(address);
    expect(after.endpoints).toMatchObject([{ address: '' }]);
  },
);

it('puts a condition on an API address that matches nothing in the files', async () => {
  expect(printedVerdict(await imported(1))).toContain('unless there is a second load balancer');
  expect(printedVerdict(await imported(1, '10.8.0.11'))).not.toContain('unless');
});

it.each([
  ['zone-b', undefined, true],
  ['new-site', undefined, true],
  ['zone-b', 'metro', false],
])(
  'tells of the address that a host takes to %s, with the segment %s',
  async (site, segment, tells) => {
    const design = topology()
      .zones(3)
      .stacked(3)
      .with(({ hosts, failureDomains }) => {
        for (const [at, host] of hosts.entries()) host.addresses = [`10.${at}.0.5`];
        for (const each of failureDomains) each.segment = segment;
      });
    const text = await printed(design.build(), 'edit', `--put "master-1 in ${site}"`);
    expect(text.includes(`master-1 keeps 10.0.0.5, which may not work in ${site}.`)).toBe(tells);
  },
);

it.each([
  ['nothing', { endpoint: '' }, true],
  ['a master', { endpoint: '10.0.0.11' }, false],
  ['an installer with a proxy', { endpoint: '', installer: 'k3s' }, false],
] as const)(
  'calls the first master a guess only if it is one: the design names %s',
  async (_, cluster, isGuess) => {
    for (const options of ['--fail host:master-2', '--matrix']) {
      const text = await printed(
        topology().cluster(cluster).stacked(3).build(),
        'simulate',
        options,
      );
      expect(text.includes('assumes that clients use master-1')).toBe(isGuess);
    }
  },
);

it('does not call the API down because two workers have one address', async () => {
  const [first, second] = ['w8', 'w9'].map((name) => `--put "${name} worker 10.0.0.88"`);
  const { out } = await runCli(`edit stacked ${first} ${second} -o twice.json`);
  expect(out).toContain('have the same address');
  expect(out).not.toContain('The API is down');
});
