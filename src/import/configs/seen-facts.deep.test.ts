import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { countCases } from '../../testing/generators/count-cases.ts';
import {
  haproxyFile,
  importFiles,
  keepalivedFile,
  summarizeImport,
} from '../../testing/imports/imported.ts';
import { printedVerdict } from '../../testing/verdict/printed-verdict.ts';
import { judge } from '../../verdict/judge/judge.ts';
import { importConfigs } from './read-configs.ts';

const masters = '[kube_control_plane]\nm1 ip=10.0.0.11\nm2 ip=10.0.0.12\nm3 ip=10.0.0.13\n';
const inventory = `${masters}[kube_node]\nw1 ip=10.0.0.21\nw2 ip=10.0.0.22\n[etcd]\nm1\nm2\nm3\n`;
const kubeVip = 'kube_vip_enabled: true\nkube_vip_address: 10.0.0.100\n';

describe('the address that a node dials', () => {
  const cluster = {
    inventory,
    'all.yml': `${kubeVip}apiserver_loadbalancer_domain_name: api.corp.lan\n`,
  };
  const kubeletFile = (node: string, server: string) => ({
    [`${node}/etc/kubernetes/kubelet.conf`]: `clusters:\n- cluster:\n    server: https://${server}:6443\n`,
  });
  const hostsFile = (node: string, ...addresses: string[]) => ({
    [`${node}/etc/hosts`]: `127.0.0.1 localhost\n${addresses.map((each) => `${each} api.corp.lan\n`).join('')}`,
  });
  const bothFiles = (node: string, address: string) => ({
    ...kubeletFile(node, 'API.corp.lan'),
    ...hostsFile(node, address),
  });

  it('decides the colour, whichever file has it', async () => {
    const way = fc.constantFrom(kubeletFile, hostsFile, bothFiles);
    const address = fc.constantFrom('10.0.0.12', '10.0.0.12', '10.0.0.100', '127.0.0.1');
    const counts = { green: countCases(2), amber: countCases(2), red: countCases(2) };
    await fc.assert(
      fc.property(way, way, address, address, async (one, other, first, second) => {
        const { topology, leftOut } = await importFiles({
          ...cluster,
          ...one('m1', '10.0.0.11'),
          ...one('w1', first),
          ...other('w2', second),
        });
        const pinned = [first, second].filter((each) => each === '10.0.0.12').length;
        const colour = (['green', 'amber', 'red'] as const)[pinned]!;
        counts[colour]([one.name, other.name, first, second]);
        expect(judge(indexTopology(topology)).colour).toBe(colour);
        expect(printedVerdict(topology).includes('Fails if m2 is lost')).toBe(colour === 'red');
        expect(leftOut).toEqual([]);
      }),
      { numRuns: 30 },
    );
  });

  it.each([
    ['another master', kubeletFile('m2', 'm1.corp.lan'), ['m2/etc/kubernetes/kubelet.conf:3'], []],
    ['a name with several masters', hostsFile('w1', '10.0.0.11', '10.0.0.12'), [], []],
    ['the proxy at its own address', kubeletFile('w1', '10.0.0.21'), [], []],
    [
      'the one line that collect.sh copies',
      { 'w1/etc/kubernetes/kubelet.conf': 'server: https://10.0.0.100:6443\n' },
      [],
      [],
    ],
    ['an unknown address', kubeletFile('w1', '10.9.0.1'), [], ['dialed 10.9.0.1']],
    ['a master, from an unknown node', kubeletFile('x', '10.0.0.11'), [], ['dialed 10.0.0.11']],
    ['one of two servers', kubeletFile('w1', 'a\n    server: https://b'), [], ['value server']],
  ])('can be %s', async (_, files, places, open) => {
    const { topology, leftOut } = await importFiles({ ...cluster, ...files });
    expect(topology.hosts.flatMap(({ faults = [] }) => faults.map(({ place }) => place))).toEqual(
      places,
    );
    expect(leftOut).toEqual(open);
  });

  it.each([
    ['', true, []],
    ['loadbalancer_apiserver: {address: "{{ kube_vip_address }}", port: 6443}', false, []],
    ['loadbalancer_apiserver_localhost: false', false, ['value loadbalancer_apiserver']],
  ])('follows Kubespray with kube-vip and “%s”', async (all, hasProxy, open) => {
    const { endpoints, leftOut } = await importFiles({
      inventory,
      'addons.yml': kubeVip,
      'all.yml': all,
    });
    expect([endpoints.includes('node-proxy'), leftOut]).toEqual([hasProxy, open]);
  });
});

describe('an inventory without masters', () => {
  const database = '[etcd]\ndb1 ip=10.10.1.10\n';
  const importFolder = async (files: Record<string, string>, named = '') =>
    summarizeImport(
      await importConfigs(
        Object.entries(files).map(([file, text]) => ({ file, text, isInFolder: file !== named })),
      ),
    );

  it.each([
    ['nothing', '', '', '', false],
    ['only a name', 'm1 ip=10.10.1.11', '', '', false],
    ['only a comment', '', '# 10.10.1.10', '', false],
    ['a host', 'm1', '', '', true],
    ['an address', '10.0.0.11', '', '', true],
    ['a reference', '', '[all:vars]\netcd_access_addresses=https://10.10.1.10:2379', '', true],
    ['the user', '', '', 'db/hosts.ini', true],
  ])('is linked by %s', async (_, own, more, named, joins) => {
    const files = { 'k8s/hosts.ini': masters + more, 'db/hosts.ini': database + own };
    const { members, notes } = await importFolder(files, named);
    expect(members.includes('db1 10.10.1.10')).toBe(joins);
    expect(notes.includes('no masters in db/hosts.ini')).toBe(!joins);
  });

  it('gets no design, and leaves the steps to the cluster', async () => {
    const { members, notes, leftOut } = await importFolder({
      'db/a.ini': database,
      'db/b.ini': database,
      'db/site.yml': `- hosts: all\n  tasks:\n  - copy: {dest: /a, content: "${'{% for a in range(999) %}'.repeat(3)}x${'{% endfor %}'.repeat(3)}"}\n`,
      'k8s/hosts.ini': inventory,
      'k8s/site.yml': '- hosts: m1\n  tasks:\n  - shell: kubeadm init\n',
    });
    expect([members.length, leftOut]).toEqual([3, ['followed k8s/hosts.ini:1']]);
    expect(notes).toContain('no masters in db/a.ini, db/b.ini');
  });
});

it.each([
  [haproxyFile() + keepalivedFile(), true],
  [
    `cat >haproxy.cfg <<A\n${haproxyFile()}A\ncat >keepalived.conf <<A\n${keepalivedFile()}A\n`,
    false,
  ],
])('calls a file with two configs incomplete, unless both are read: %#', async (front, isLost) => {
  const { leftOut, endpoints } = await importFiles({ front });
  expect(leftOut.includes('second-config keepalived')).toBe(isLost);
  expect(endpoints.includes('vip 10.0.0.100')).toBe(!isLost);
});

it.each([
  ['m1,10.0.0.11,east\nm2,10.0.0.12,east', true],
  ['db1,10.9.0.11,east\ndb2,10.9.0.12,east', false],
])('calls an import incomplete if an unread table locates its hosts: %#', async (rows, isLost) => {
  const { leftOut } = await importFiles({ inventory, 'sites.csv': `name,ip,zone\n${rows}\n` });
  expect(leftOut.length > 0).toBe(isLost);
});
