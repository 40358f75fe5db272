import { describe, expect, it } from 'vitest';
import {
  haproxyFile,
  importFiles,
  keepalivedFile,
  summarizeImport,
} from '../../testing/imports/imported.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { evaluateScenario } from '../../verdict/analysis/evaluate.ts';
import { importClusters, isConfig } from './read-configs.ts';

const threeMasters = ['m1 10.0.0.11', 'm2 10.0.0.12', 'm3 10.0.0.13'];
const inventoryFile = (network: string, more = ''): string =>
  `[kube_control_plane]\n${[1, 2, 3].map((n) => `m${n} ansible_host=${network}.1${n}\n`).join('')}${more}`;
const clustersIn = async (files: Record<string, string>) =>
  (await importClusters(Object.entries(files).map(([file, text]) => ({ file, text })))).map(
    summarizeImport,
  );

describe('files of two clusters', () => {
  const files = {
    'prod/hosts.ini': inventoryFile('10.0.0'),
    'prod/group_vars/all.yml': 'kube_version: v1.35.1\n',
    'test/hosts.ini': inventoryFile('10.9.0'),
    'test/group_vars/all.yml': 'kube_version: v1.36.1\n',
    'keepalived.conf': keepalivedFile({ address: '10.9.0.100' }),
  };

  it('give two designs, each with the files of its folder and its network', async () => {
    const [prod, test] = await clustersIn(files);
    expect(prod).toMatchObject({ masters: threeMasters, balancers: [] });
    expect(prod?.topology.cluster.kubernetesVersion).toBe('1.35.1');
    expect(test?.masters).toEqual(['m1 10.9.0.11', 'm2 10.9.0.12', 'm3 10.9.0.13']);
    expect(test?.endpoints).toContain('vip 10.9.0.100');
    expect(test?.notes).toMatch(/^.*2 clusters/);
  });

  it('give a question where one design is needed', async () => {
    await expect(importFiles(files)).rejects.toThrow('Choose the files of one cluster');
  });

  it('are told apart by their API endpoints if each file has one host', async () => {
    const config = (n: number): string =>
      `kubeadm init --control-plane-endpoint api-${n}.example.com --apiserver-advertise-address 10.${n}.0.11\n`;
    expect(await clustersIn({ 'a.sh': config(1), 'b.sh': config(2) })).toHaveLength(2);
  });

  const nodes = (...names: string[]): string =>
    `NAME  STATUS  ROLES  AGE  VERSION\n${names.map((name) => `${name}  Ready  control-plane  1d  v1.35.1\n`).join('')}`;

  it('are told apart by the names of their nodes', async () => {
    const all = await clustersIn({
      'a.txt': nodes('m1', 'm2'),
      'b.txt': nodes('demo'),
      'c.txt': nodes('m1'),
    });
    expect(all.map(({ masters }) => masters)).toEqual([['m1', 'm2'], ['demo']]);
  });

  it('are one cluster if /etc/hosts joins names and addresses', async () => {
    const hosts = '127.0.0.1 localhost\n10.0.0.11 a\n10.0.0.12 b\n10.0.0.13 c\n';
    const all = await clustersIn({
      'nodes.txt': nodes('a', 'b', 'c'),
      'haproxy.cfg': haproxyFile(),
      hosts,
    });
    expect(all.map(({ masters }) => masters.length)).toEqual([3]);
  });

  it('are one cluster if an inventory has other addresses of the same hosts', async () => {
    const all = await clustersIn({
      'hosts.ini': inventoryFile('192.0.2'),
      'haproxy.cfg': haproxyFile(),
    });
    expect(all.map(({ masters }) => masters.length)).toEqual([3]);
  });
});

it('takes no values from a neighbouring file that the user did not name', async () => {
  const design = await importFiles({
    '.env': 'M1=10.0.0.11\nM2=10.0.0.12\n',
    'haproxy.cfg': haproxyFile({ servers: ['m1 ${M1}:6443', 'm2 ${M2}:6443'] }),
  });
  expect(design.masters).toEqual(['m1', 'm2']);
  expect(design.leftOut).toContain('template haproxy.cfg:6');
});

describe('/etc/hosts', () => {
  const lines = [
    'k8s-master01',
    'k8s-master02',
    'k8s-master03',
    'k8s-node01',
    'lb-1',
    'lb-2',
    'k8s-vip',
    'mysql-master',
  ];
  const hosts = lines.map((name, at) => `10.0.0.1${at + 1} ${name}.example.com ${name}\n`).join('');

  it.each([
    ['hosts', `127.0.0.1 localhost\n${hosts}`],
    ['clipboard', hosts],
    ['setup.sh', `#!/bin/sh\ncat >>/etc/hosts <<EOF\n${hosts}EOF\n`],
  ])('alone gives the roles of its names: %s', async (file, text) => {
    const design = await importFiles({ [file]: text });
    expect(design).toMatchObject({
      masters: ['k8s-master01 10.0.0.11', 'k8s-master02 10.0.0.12', 'k8s-master03 10.0.0.13'],
      workers: ['k8s-node01 10.0.0.14'],
      balancers: ['lb-1 10.0.0.15', 'lb-2 10.0.0.16'],
      endpoints: ['vip 10.0.0.17'],
      alarms: [],
    });
    expect(design.notes).toContain('inferred from the hostnames');
  });

  it('adds no master to those of another file', async () => {
    const design = await importFiles({
      hosts: `${hosts}10.0.0.99 old-master\n`,
      'haproxy.cfg': haproxyFile(),
    });
    expect(design.masters).toHaveLength(3);
  });
});

describe('load balancers are counted once', () => {
  it('if an inventory lists the hosts of one keepalived.conf', async () => {
    const design = await importFiles({
      'hosts.ini': inventoryFile(
        '10.0.0',
        '[lb]\na ansible_host=10.0.0.5\nb ansible_host=10.0.0.6\n',
      ),
      'keepalived.conf': keepalivedFile(),
      'haproxy.cfg': haproxyFile(),
    });
    expect(design).toMatchObject({ balancers: ['a 10.0.0.5', 'b 10.0.0.6'], alarms: [] });
  });

  it('if a list has a further VIP', async () => {
    const list = 'name,role,ip\nweb,vip,10.0.0.200\nm1,master,10.0.0.11\n';
    const design = await importFiles({ list, 'keepalived.conf': keepalivedFile() });
    expect(design.endpoints).toEqual(['vip 10.0.0.100']);
  });

  it('if a guide shows their file again', async () => {
    const page = `# Guide\n\n\`\`\`\n${haproxyFile()}\`\`\`\n`;
    expect(
      (await importFiles({ 'README.md': page, 'haproxy.cfg': haproxyFile() })).balancers,
    ).toHaveLength(1);
  });

  it('and get the names of their folders', async () => {
    const files = ['edge-a', 'edge-b'].flatMap((host, at) => [
      [`${host}/haproxy.cfg`, haproxyFile()],
      [`${host}/keepalived.conf`, keepalivedFile({ priority: `10${at}` })],
    ]);
    expect((await importFiles(Object.fromEntries(files))).balancers).toEqual(['edge-a', 'edge-b']);
  });
});

it('keeps two masters apart whose servers have the same label', async () => {
  const servers = ['m1 10.0.0.11:6443', 'm2 10.0.0.12:6443', 'm2 10.0.0.13:6443'];
  expect((await importFiles({ 'haproxy.cfg': haproxyFile({ servers }) })).masters).toHaveLength(3);
});

describe('tables', () => {
  it.each([
    [
      'a page',
      '# Hosts\n\n| Name | IP | Role |\n|---|---|---|\n| **m1** | `10.0.0.11` | Control plane + first |\n| m2 | 10.0.0.12 | master |\n| m3 | 10.0.0.13 | master |\n\n```\nls\n```\n',
    ],
    [
      'roles under any head',
      '主机名称,IP地址,说明\nm1,10.0.0.11,master节点\nm2,10.0.0.12,master节点\nm3,10.0.0.13,master节点\n',
    ],
    [
      'a repeated head',
      'name;role;ip\nm1;master;10.0.0.11\nm2;master;10.0.0.12\nname;role;ip\nm3;master;10.0.0.13\n',
    ],
    [
      'colours',
      `\u001B[1mNAME  STATUS  ROLES  AGE  VERSION  INTERNAL-IP\u001B[0m\n${[1, 2, 3].map((n) => `m${n}  \u001B[32mReady\u001B[0m  control-plane  1d  v1.35.1  10.0.0.1${n}\n`).join('')}`,
    ],
  ])('are read with %s', async (_, text) => {
    expect((await importFiles({ file: text })).masters).toEqual(threeMasters);
  });

  it.each([
    ['merged cells', 'name,role,ip\nm1,master,10.0.0.11\nm2,,10.0.0.12\nm3,,10.0.0.13\n'],
    [
      'full-width letters',
      'name,role,ip\nｍ１,ｍａｓｔｅｒ,10.0.0.11\nm2,master,10.0.0.12\nm3,master,10.0.0.13\n',
    ],
  ])('lose no master because of %s', async (_, text) => {
    expect((await importFiles({ file: text })).masters).toEqual(threeMasters);
  });

  it('leave the number of masters open if a role is unknown', async () => {
    const design = await importFiles({
      file: 'name,role,ip\nm1,master,10.0.0.11\nm2,mastr,10.0.0.12\n',
    });
    expect(design).toMatchObject({ masters: ['m1 10.0.0.11'], alarms: [] });
    expect(design.unknown).toContain('masters');
  });

  it('can have a range of addresses for each role, and a VIP without a name', async () => {
    const design = await importFiles({
      file: 'Role,IP range\nmaster,10.0.0.11 - 13\nhaproxy,10.0.0.5-10.0.0.6\nVIP,10.0.0.100\n',
    });
    expect(design).toMatchObject({
      balancers: ['lb-1 10.0.0.5', 'lb-2 10.0.0.6'],
      endpoints: ['vip 10.0.0.100'],
      alarms: [],
    });
    expect(design.masters).toHaveLength(3);
  });

  it.each([
    'talosctl --nodes 10.0.0.11 etcd status\n',
    'talosctl -n 10.0.0.11 etcd members\nssh -t 10.0.0.12 etcd --version\n',
    'ping 10.0.0.11 master\nping 10.0.0.12 master\n',
  ])('are not commands: %j', (text) => {
    expect(isConfig({ file: 'notes', text })).toBe(false);
  });
});

describe('containers', () => {
  it('give the VIP in the variables of keepalived', async () => {
    const design = await importFiles({
      'compose.yaml': `services:
  vip:
    image: osixia/keepalived:2.0.20
    environment:
      - KEEPALIVED_VIRTUAL_IPS=10.0.0.100
      - "KEEPALIVED_UNICAST_PEERS=#PYTHON2BASH:['10.0.0.5', '10.0.0.6']"
`,
    });
    expect(design).toMatchObject({
      balancers: ['lb-1 10.0.0.5', 'lb-2 10.0.0.6'],
      endpoints: ['vip 10.0.0.100'],
    });
    expect(design.alarms).toContain('lb/check-missing');
  });

  it('give the port that the host publishes for HAProxy', async () => {
    const compose = 'services:\n  lb:\n    image: haproxy:3.2\n    ports: ["8443:6443"]\n';
    const { topology } = await importFiles({
      'compose.yaml': compose,
      'haproxy.cfg': haproxyFile(),
    });
    expect(topology.components[0]).toMatchObject({ kind: 'load-balancer', port: 8443 });
    await expect(importFiles({ 'compose.yaml': compose })).rejects.toThrow('such as haproxy.cfg');
  });
});

it('fails with the only etcd member that kubeadm’s endpoints name', async () => {
  const members = [1, 2, 3].map((n) => `e${n}=https://10.0.0.2${n}:2380`).join(',');
  const { topology } = await importFiles({
    'haproxy.cfg': haproxyFile({ servers: ['m1 10.0.0.11:6443', 'm2 10.0.0.12:6443'] }),
    'e1/etcd.env': `ETCD_NAME=e1\nETCD_INITIAL_CLUSTER=${members}\n`,
    'kubeadm.yaml':
      'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\netcd: {external: {endpoints: ["https://10.0.0.21:2379"]}}\n',
  });
  const index = indexTopology(topology);
  const failed = topology.hosts.filter(({ name }) => name === 'e1').map(({ id }) => id);
  expect(evaluateScenario(index, { failed })[0]?.api).toBe('unavailable');
});
