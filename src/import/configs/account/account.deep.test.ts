import { describe, expect, it } from 'vitest';
import {
  haproxyFile,
  importFiles,
  keepalivedFile,
  summarizeImport,
} from '../../../testing/imports/imported.ts';
import { importClusters } from '../read-configs.ts';

const mastersInventory = (network = '10.0.0'): string =>
  `[masters]\n${[1, 2, 3].map((n) => `master${n} ansible_host=${network}.1${n}\n`).join('')}`;
const inventory = { inventory: mastersInventory() };
const withVip = { ...inventory, 'haproxy.cfg': haproxyFile(), 'keepalived.conf': keepalivedFile() };

describe('a design is incomplete', () => {
  it.each([
    ['a VIP in variables', { 'settings.yml': 'api:\n  vip: 10.0.0.10\n' }, 'address 10.0.0.10'],
    ['a VIP in another network', { 'env.sh': 'KUBE_VIP=172.16.0.9\n' }, 'address 172.16.0.9'],
    ['an IPv6 VIP', { 'settings.yml': 'vip: "fd00:1::10"\n' }, 'address fd00:1::10'],
    ['a VIP that only a page has', { 'README.md': 'The VIP is 10.0.0.10.\n' }, 'address 10.0.0.10'],
    [
      'one more master in a list',
      { 'a.sh': 'MASTERS=(10.0.0.11 10.0.0.14)\n' },
      'address 10.0.0.14',
    ],
    [
      'a host of an unknown group',
      { inventory: `${mastersInventory()}[front]\nedge ansible_host=10.0.0.5\n` },
      'address 10.0.0.5',
    ],
    [
      'one more name',
      { 'join.sh': 'for host in master2 master3 master4; do :; done\n' },
      'host master4',
    ],
    [
      'a host without an address',
      { inventory: `${mastersInventory()}[front]\nedge\n[nfs]\nfiler\n` },
      'host edge',
    ],
    [
      'the port of the API in variables',
      { 'settings.yml': 'elb_api_port: 9443\ndashboard_port: 8443\n' },
      'port 9443',
    ],
    [
      'a host in another network',
      { inventory: `${mastersInventory()}[extra]\nfar ansible_host=172.16.0.5\n` },
      'host far',
    ],
    ['a file that no reader knows', { 'lb/haproxy.cfg': 'include it\n' }, 'file lb/haproxy.cfg'],
  ])('with %s', async (_, more, part) => {
    expect((await importFiles({ ...inventory, ...more })).leftOut).toEqual([part]);
  });

  it('if the inventory has a typing error, and a page has an example', async () => {
    const { leftOut } = await importFiles({
      inventory: mastersInventory().replace('[masters]', '[masters'),
      'README.md': `# Example\n\n\`\`\`\n${mastersInventory('192.0.2')}\`\`\`\n`,
    });
    expect(leftOut).toEqual(expect.arrayContaining(['file inventory', 'address 10.0.0.11']));
  });

  it('if a config has a syntax error', async () => {
    const broken = 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\netcd: a: b\n';
    const { leftOut } = await importFiles({ ...inventory, 'kubeadm.yaml': broken });
    expect(leftOut).toEqual(['file kubeadm.yaml:3']);
  });

  it('if only a page lists the workers, and no inventory lists all hosts', async () => {
    const page = { 'README.md': 'It has worker1 (10.0.0.31).\n' };
    expect((await importFiles({ 'haproxy.cfg': haproxyFile(), ...page })).leftOut).toEqual([
      'address 10.0.0.31',
    ]);
    expect((await importFiles({ ...withVip, ...page })).leftOut).toEqual([]);
  });

  it('if it comes from a tutorial', async () => {
    const page = `Run \`kubeadm init\` on the first host.\n\n\`\`\`\n${haproxyFile()}\`\`\`\n`;
    expect((await importFiles({ 'guide.md': page })).leftOut).toEqual(['page guide.md']);
    expect((await importFiles({ ...withVip, 'guide.md': page })).leftOut).toEqual([]);
  });

  it('if the file of one host is empty', async () => {
    const { leftOut } = await importFiles({ ...withVip, 'lb-2/keepalived.conf': '' });
    expect(leftOut).toEqual(['file lb-2/keepalived.conf']);
  });
});

describe('a design is complete, and says nothing about the address', () => {
  it.each([
    ['a worker in a page', { 'docs/grow.md': 'Add a node, such as 10.0.0.98.\n' }, '10.0.0.98'],
    ['a gateway', { 'net.yml': 'gateway: 10.0.0.1\n' }, '10.0.0.1'],
    [
      'a storage host',
      { inventory: `${mastersInventory()}[nfs]\nfiler ansible_host=10.0.0.50\n` },
      '10.0.0.50',
    ],
    ['the VIP of an ingress', { 'vars.yml': 'ingress_vip: 10.0.0.200\n' }, '10.0.0.200'],
    ['an example in a page', { 'README.md': 'Set the VIP, such as 10.0.0.99.\n' }, '10.0.0.99'],
    [
      'the default of a role',
      { 'roles/lb/defaults/main.yml': 'vip: 192.168.1.9\n' },
      '192.168.1.9',
    ],
  ])('of %s', async (_, more, address) => {
    const { leftOut, notes } = await importFiles({ ...withVip, ...more });
    expect(leftOut).toEqual([]);
    expect(notes.split(/[ ,]|\.\s/)).not.toContain(address);
  });
});

it('lacks no host to which another file gives a role', async () => {
  const design = await importFiles({
    inventory: '[masters]\nm1\n[rest]\nm2\nm3\n',
    'haproxy.cfg': haproxyFile(),
  });
  expect(design.masters).toHaveLength(3);
  expect(design.leftOut).toEqual([]);
});

it('lacks no host whose name a script completes', async () => {
  const design = await importFiles({ ...inventory, 'a.sh': 'ping "master0${n}"\n' });
  expect(design.leftOut).toEqual([]);
});

it('names the files that no reader knows', async () => {
  const { leftOut, notes } = await importFiles({ ...inventory, LICENSE: 'Free to use.\n' });
  expect(leftOut).toEqual([]);
  expect(notes).toContain('not supported config files: LICENSE');
});

it('changes no problem', async () => {
  const files = { ...inventory, 'haproxy.cfg': haproxyFile({ check: '' }) };
  const [whole, part] = [
    await importFiles(files),
    await importFiles({ ...files, 'a.txt': 'VIP 10.0.0.9' }),
  ];
  expect(part.leftOut).toEqual(['address 10.0.0.9']);
  expect(whole.alarms).not.toEqual([]);
  expect(part.alarms).toEqual(whole.alarms);
});

describe('a table', () => {
  const table = (head: string, ...cells: string[]): Record<string, string> => ({
    'hosts.csv': `Hostname,IP address,Role,${head}\n${cells.map((cell, at) => `cp-${at + 1},10.20.0.2${at + 1},master,${cell}\n`).join('')}`,
  });

  it('of pods lists no hosts', async () => {
    const pods = `NAME  READY  STATUS  RESTARTS  AGE  IP  NODE\n${[1, 2, 3].map((n) => `etcd-master${n}  1/1  Running  0  1d  10.0.0.1${n}  master${n}\n`).join('')}`;
    await expect(importFiles({ 'pods.txt': pods })).rejects.toThrow('No supported config file');
  });

  it('has one location for two spellings', async () => {
    const { topology } = await importFiles(
      table('Data center', 'Frankfurt 1', 'frankfurt-1', 'Munich'),
    );
    expect(topology.failureDomains.map(({ name }) => name)).toEqual(['Frankfurt 1', 'Munich']);
  });

  it.each([
    ['Location', 'R1-U12', 'R1-U14', 'R2-U12'],
    ['Standort', 'Frankfurt', 'Frankfurt', 'Munich'],
    ['Status', 'active', 'decommissioned', 'planned'],
  ])('asks about its column %s', async (head, ...cells) => {
    const { leftOut } = await importFiles(table(head, ...cells));
    expect(leftOut).toContain(head === 'Status' ? 'guessed-state cp-2' : `column ${head}`);
  });

  it('is incomplete without a second column of addresses', async () => {
    const files = table('New IP', '10.30.0.21', '10.30.0.22', '10.30.0.23');
    expect((await importFiles(files)).leftOut).toContain('column New IP');
  });

  it('is complete if all hosts run, and does not call their states unused', async () => {
    const { leftOut, notes } = await importFiles(table('Status', 'Running', 'Running', 'Running'));
    expect(leftOut).toEqual([]);
    expect(notes).not.toContain('Status');
  });

  it.each([
    ['OS', 'Ubuntu', 'Ubuntu', 'Debian'],
    ['BMC IP', '10.30.0.21', '10.30.0.22', '10.30.0.23'],
  ])('is complete without its column %s, and says so', async (head, ...cells) => {
    const { leftOut, notes } = await importFiles(table(head, ...cells));
    expect(leftOut).toEqual([]);
    expect(notes).toContain(`the column ${head} was not used`);
  });

  it('gives a design for each cluster that a column names', async () => {
    const [[file, text] = ['', '']] = Object.entries(table('Cluster', 'prod', 'prod', 'test'));
    const designs = (await importClusters([{ file, text }])).map(summarizeImport);
    expect(designs).toMatchObject([
      { masters: ['cp-1 10.20.0.21', 'cp-2 10.20.0.22'], leftOut: [] },
      { masters: ['cp-3 10.20.0.23'], leftOut: [] },
    ]);
  });

  it('lists a host whose role is unknown, or guessed from its name', async () => {
    const rows = 'name,ip,role\ncp-1,10.0.0.1,master\ncp-2,10.0.0.2,mastr\noak,10.0.0.3,mastr\n';
    const { masters: found, leftOut, notes } = await importFiles({ 'hosts.csv': rows });
    expect(found).toEqual(['cp-1 10.0.0.1', 'cp-2 10.0.0.2']);
    expect(leftOut).toEqual(['guessed-role cp-2', 'address 10.0.0.3']);
    expect(notes).not.toContain('skipped');
  });
});
