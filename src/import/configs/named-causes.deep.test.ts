import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { runToEnd } from '../../design/model/utils/run-to-end.ts';
import type { Topology } from '../../design/model/topology.ts';
import { countCases } from '../../testing/generators/count-cases.ts';
import { haproxyFile, importFiles } from '../../testing/imports/imported.ts';
import { shownResource, shownState } from '../../testing/imports/terraform-state.ts';
import { computeTolerance } from '../../verdict/analysis/compute-tolerance.ts';
import { recommendedChanges } from '../../advice/next-changes.ts';
import { etcdPlacementOffers } from '../../design/commands/offers/families/etcd-placement.ts';
import { applyEachOffer } from '../../testing/edits/offered.ts';
import { hasUnacceptableDrawback } from '../../advice/never-traded.ts';

const three = [1, 2, 3];
const masters = three.map((n) => `m${n} 10.0.0.1${n}`);
const linePerMaster = (line: (n: number) => string): string =>
  three.map((n) => `${line(n)}\n`).join('');
const k3sServerFiles = (more: (n: number) => string) =>
  Object.fromEntries(
    three.map((n) => [
      `m${n}/etc/rancher/k3s/config.yaml`,
      `disable: traefik\nnode-ip: 10.0.0.1${n}\n${n === 1 ? 'cluster-init: true' : 'server: https://10.0.0.11:6443'}\n${more(n)}\n`,
    ]),
  );
const importHostTable = (rows: string, head = '') =>
  importFiles({ 'hosts.csv': `name,ip,role${head}\nlb1,10.0.0.2,lb\nlb2,10.0.0.3,lb\n${rows}` });
const masterRows = linePerMaster((n) => `m${n},10.0.0.1${n},master`);
const adviceOf = (design: Topology) =>
  runToEnd(recommendedChanges(indexTopology(design))).map(({ label }) => label.text.en);

it('loses no server or member that has the name of another', async () => {
  const name = fc.constantFrom('a', 'b', 'c', 'd');
  const [shared, own] = [countCases(), countCases(2)];
  await fc.assert(
    fc.property(fc.tuple(name, name, name), async (names) => {
      const twice = [...new Set(names.filter((each, at) => names.indexOf(each) < at))];
      (twice.length > 0 ? shared : own)(names);
      const files = {
        'same-name': k3sServerFiles((n) => `node-name: ${names[n - 1]}`),
        'same-member': {
          'members.txt': linePerMaster(
            (n) => `a${n}, started, ${names[n - 1]}, https://10.0.0.1${n}:2380`,
          ),
        },
      };
      for (const [kind, given] of Object.entries(files)) {
        const { members, leftOut } = await importFiles(given);
        expect(members).toHaveLength(3);
        expect([...new Set(leftOut)]).toEqual(twice.map((each) => `${kind} ${each}`));
      }
    }),
    { numRuns: 25 },
  );
});

describe('k3s and RKE2', () => {
  it('compares the command that founds with the one that joins', async () => {
    const install = 'curl -fL https://get.k3s.io | sh -s - server';
    const read = await importFiles({
      'notes.txt': `${install} --cluster-init\n${install} --server https://<first>:6443 --cluster-cidr 10.9.0.0/16\n`,
    });
    expect(read.masters).toHaveLength(2);
    expect(read.unknown).toContain('masters');
    expect(read.leftOut).toEqual(['unequal cluster-cidr']);
  });

  it.each([
    [() => '10.0.0.100', ['unjudged advertise-address', 'address 10.0.0.100']],
    [(n: number) => `10.0.0.1${n}`, []],
  ])('is incomplete only if all servers advertise one address (%#)', async (address, leftOut) => {
    const read = await importFiles(k3sServerFiles((n) => `advertise-address: ${address(n)}`));
    expect(read.leftOut).toEqual(leftOut);
  });

  it('reads the JSON of Rancher, but no kubeconfig', async () => {
    const server = 'https://10.0.0.11:6443';
    const { workers } = await importFiles({
      ...k3sServerFiles(() => ''),
      'worker1/etc/rancher/k3s/config.yaml.d/50-rancher.yaml': JSON.stringify({ server }),
      'worker2/config.json': JSON.stringify({ server }, null, 2),
      'worker3/config.json': JSON.stringify({ clusters: [{ cluster: { server } }] }, null, 2),
    });
    expect(workers).toEqual(['worker1', 'worker2']);
  });
});

describe('k0s', () => {
  const config =
    'apiVersion: k0s.k0sproject.io/v1beta1\nkind: ClusterConfig\nspec: {storage: {type: kine}}\n';
  const hosts = (reset = 0) =>
    `apiVersion: k0sctl.k0sproject.io/v1beta1\nspec:\n  hosts:\n${linePerMaster((n) => `    - {role: controller, hostname: m${n}, privateAddress: 10.0.0.1${n}, reset: ${n === reset}}`)}`;

  it('says that it does not read a ClusterConfig of its own', async () => {
    await expect(importFiles({ 'k0s.yaml': config })).rejects.toThrow('Import k0sctl.yaml');
    const beside = await importFiles({ 'k0s.yaml': config, 'k0sctl.yaml': hosts() });
    expect(beside.leftOut).toEqual(['file k0s.yaml:1']);
    const below = await importFiles({ 'k0sctl.yaml': `${hosts()}---\n${config}` });
    expect(below.leftOut).toEqual(['unjudged ClusterConfig']);
  });

  it('does not count a host that k0sctl removes', async () => {
    expect(await importFiles({ 'k0sctl.yaml': hosts(3) })).toMatchObject({
      masters: masters.slice(0, 2),
      leftOut: ['removed 10.0.0.13'],
    });
  });
});

it.each([
  ...['', ' |'].map((style) =>
    linePerMaster(
      (n) =>
        `---\nnode: 192.0.2.${n}\nspec:${style}\n  machine:\n    type: controlplane\n    network: {hostname: m${n}, interfaces: [{addresses: [10.0.0.1${n}/24]}]}`,
    ),
  ),
  `NODE  ID  HOSTNAME  PEER URLS  CLIENT URLS  LEARNER\n${linePerMaster((n) => `10.0.0.11  a${n}  m${n}  https://10.0.0.1${n}:2380  https://10.0.0.1${n}:2379  false`)}`,
])('finds the masters in the output of talosctl (%#)', async (text) => {
  expect(await importFiles({ 'output.txt': text })).toMatchObject({
    masters,
    leftOut: [],
    topology: { cluster: { installer: 'talos' } },
  });
});

it('takes the address that talosctl asked only for a host without a name', async () => {
  const read = await importFiles({
    'mc.yaml': linePerMaster(
      (n) =>
        `---\nnode: 10.0.0.1${n}\nspec:\n  machine: {type: controlplane, network: {hostname: ${n < 3 ? `m${n}` : 'null'}}}`,
    ),
  });
  expect(read.topology.hosts.map(({ addresses }) => addresses)).toEqual([[], [], ['10.0.0.13']]);
});

describe('a table', () => {
  it.each([
    ['Status', 'up', 1, []],
    ['Status', 'Off', 0, []],
    ['Status', 'standby', 1, ['guessed-state m3']],
    ['Firewall status', 'off', 1, ['guessed-state m3']],
  ])('counts or asks about the %s “%s”', async (head, state, tolerated, asked) => {
    const rows = linePerMaster((n) => `m${n},10.0.0.1${n},master,${n === 3 ? state : 'up'}`);
    const read = await importHostTable(`${rows}vip,10.0.0.100,VIP,\n`, `,${head}`);
    expect(computeTolerance(indexTopology(read.topology)).tolerates.host?.tolerated).toBe(
      tolerated,
    );
    expect(read.leftOut).toEqual(asked);
  });

  it.each([
    ['api-vip', ['vip 10.0.0.100'], ['address 10.0.0.99']],
    [
      'vip2',
      ['vip 10.0.0.99', 'vip 10.0.0.100'],
      ['guessed-vip 10.0.0.99', 'guessed-vip 10.0.0.100'],
    ],
  ])('gives no error for the second VIP %s', async (name, endpoints, leftOut) => {
    const read = await importHostTable(`${masterRows}vip1,10.0.0.99,VIP\n${name},10.0.0.100,VIP\n`);
    expect(read).toMatchObject({ endpoints, leftOut });
    expect(read.alarms).not.toContain('lb/vrid-collision');
  });

  it.each([
    [`${masterRows}x,10.0.0.20,old master\n`, 'guessed-role x'],
    ['m1,10.0.0.11,master\nx,10.0.0.20,\n', 'guessed-role x'],
    [
      linePerMaster((n) => `${['Old', 'New', 'Planned'][n - 1]},,\nm${n},10.0.0.1${n},master`),
      'guessed-zone Planned',
    ],
  ])('is incomplete with a guess that can improve the verdict (%#)', async (rows, entry) => {
    expect((await importFiles({ 'hosts.csv': `name,ip,role\n${rows}` })).leftOut).toContain(entry);
  });
});

it('lists the hosts of Terraform that may be in the control plane', async () => {
  const hosts = ['master', 'worker', 'bastion', 'zeus'].map((name) =>
    shownResource(`aws_instance.${name}`, {}),
  );
  expect((await importFiles({ 'a.json': shownState(...hosts) })).leftOut).toEqual(['host zeus']);
});

describe('advice', () => {
  it('does not move an assumed etcd', async () => {
    const { topology } = await importFiles({ 'haproxy.cfg': haproxyFile({ check: '' }) });
    const stated = { ...topology, checks: { ...topology.checks, unknown: [] } };
    const isForbidden = (design: Topology): boolean =>
      hasUnacceptableDrawback(
        indexTopology(design),
        applyEachOffer(etcdPlacementOffers, design)[0]!.after,
      );
    expect([stated, topology].map(isForbidden)).toEqual([false, true]);
  });

  it('adds no members beside a learner, which clients do not use', async () => {
    const { topology } = await importFiles({
      'members.txt': `NODE  ID  HOSTNAME  PEER URLS\n${linePerMaster((n) => `m2  a${n}  m${n}  https://10.0.0.1${n}:2380  ${n === 1}`)}`,
    });
    expect(computeTolerance(indexTopology(topology)).intact.api).not.toBe('unavailable');
    expect(adviceOf(topology)).toEqual([]);
  });

  it('adds no members beside one that never started', async () => {
    const { topology } = await importFiles({
      'haproxy.cfg': haproxyFile(),
      'members.txt': linePerMaster(
        (n) => `a${n}, ${n === 3 ? 'un' : ''}started, m${n}, https://10.0.0.1${n}:2380`,
      ),
    });
    expect(adviceOf(topology)).toEqual([]);
  });
});
