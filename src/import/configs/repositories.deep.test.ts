import { describe, expect, it } from 'vitest';
import {
  haproxyFile,
  importFiles,
  keepalivedFile,
  summarizeImport,
} from '../../testing/imports/imported.ts';
import { importClusters, isConfig } from './read-configs.ts';

const markdownWithBlocks = (...blocks: string[]): string =>
  blocks.map((block) => `Next step:\n\n\`\`\`\n${block}\`\`\`\n`).join('\n');
const haproxy = { 'haproxy.cfg': haproxyFile() };
const init = 'kubeadm init --control-plane-endpoint 10.0.0.5:6443\n';

describe('a keepalived.conf that is shown twice', () => {
  const file = keepalivedFile();

  it.each([
    ['in a guide', { 'keepalived.conf': file, 'README.md': markdownWithBlocks(file) }],
    ['without its host', { 'lb-1/keepalived.conf': file, 'README.md': markdownWithBlocks(file) }],
    [
      'in two languages',
      { 'README.md': markdownWithBlocks(file), 'README.zh.md': markdownWithBlocks(file) },
    ],
    [
      'with a prefix length',
      {
        'keepalived.conf': keepalivedFile({ address: '10.0.0.100/24' }),
        'a.md': markdownWithBlocks(file),
      },
    ],
    ['as a saved copy', { 'keepalived.conf': file, 'keepalived.conf.bak': file }],
    ['by an editor', { 'keepalived.conf~': file, 'keepalived.conf': file }],
  ])('%s is no second load balancer', async (_, files) => {
    const { balancers, unknown } = await importFiles({ ...haproxy, ...files });
    expect(balancers).toHaveLength(1);
    expect(unknown).toContain('load-balancers');
  });

  it.each([
    ['another priority', keepalivedFile({ priority: '90' })],
    ['another state', file.replace('BACKUP', 'MASTER')],
    ['its own address', keepalivedFile({ more: 'unicast_src_ip 10.0.0.6' })],
  ])('is a second host if it has %s', async (_, other) => {
    const { balancers } = await importFiles({
      'README.md': markdownWithBlocks(haproxyFile(), file, other),
    });
    expect(balancers).toHaveLength(2);
  });
});

describe('a guide', () => {
  it('offers its examples after the cluster of real files', async () => {
    const inventory = (network: string): string => `[masters]\nm1 ansible_host=${network}.11\n`;
    const all = await importClusters([
      { file: 'docs/example.md', text: markdownWithBlocks(inventory('192.0.2')) },
      { file: 'inventory/hosts.ini', text: inventory('10.0.0') },
    ]);
    expect(all.map((each) => summarizeImport(each).masters)).toEqual([
      ['m1 10.0.0.11'],
      ['m1 192.0.2.11'],
    ]);
  });

  it('can add a section to its haproxy.cfg in a later step', async () => {
    const stats = 'listen stats\n  bind *:8404\n  mode http\n';
    const { notes } = await importFiles({ 'README.md': markdownWithBlocks(haproxyFile(), stats) });
    expect(notes).not.toContain('not part of a control plane');
  });

  it('can number the roles in its table', async () => {
    const { masters, workers, notes } = await importFiles({
      'README.md': `| Role | Host name | IP |
|---|---|---|
| Master 1 | oak | 10.0.0.11 |
| Master 2 | elm | 10.0.0.12 |
| Worker #1 | ash | 10.0.0.21 |
`,
    });
    expect(masters).toEqual(['oak 10.0.0.11', 'elm 10.0.0.12']);
    expect(workers).toEqual(['ash 10.0.0.21']);
    expect(notes).not.toContain('guess');
  });

  it('has no host in the head of a table in another language', async () => {
    const rows = [1, 2, 3, 4].map((n) => `| m${n} | 10.0.0.1${n} | master |\n`).join('');
    const head = '| Rechner | IP | Aufgabe |\n|---|---|---|\n';
    const { masters, notes } = await importFiles({ 'README.md': head + rows });
    expect(masters).toHaveLength(4);
    expect(notes).not.toContain('Rechner');
  });
});

describe('the only load balancer', () => {
  it('runs on the host that /etc/hosts has for the API endpoint', async () => {
    const hosts = '127.0.0.1 localhost\n10.0.0.5 gate\n';
    const { balancers, notes } = await importFiles({ ...haproxy, 'init.sh': init, hosts });
    expect(balancers).toEqual(['gate 10.0.0.5']);
    expect(notes).toContain('single point of failure');
  });

  it('does not move to a master whose address is the API endpoint', async () => {
    const { balancers } = await importFiles({ ...haproxy, 'init.sh': init.replace('.5:', '.11:') });
    expect(balancers).toEqual(['lb-1']);
  });
});

describe('a mark that breaks YAML', () => {
  const kubeadm = (line: string): string =>
    `apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\netcd:\n  external:\n    endpoints:\n${line}\n    caFile: /ca.crt\n`;

  it.each(['__MEMBERS__', '${MEMBERS}', '$(members)', '@MEMBERS@'])(
    'is named: %s',
    async (mark) => {
      const script = `cat > kubeadm.yaml <<EOF\n${kubeadm(mark)}EOF\n`;
      await expect(importFiles({ 'init.sh': script })).rejects.toThrow(`template, with ${mark}`);
    },
  );

  it('does not excuse an error in another line', async () => {
    const script = `cat > kubeadm.yaml <<EOF\nclusterName: $NAME\n${kubeadm('oops')}EOF\n`;
    await expect(importFiles({ 'init.sh': script })).rejects.toThrow('Invalid YAML');
  });
});

describe('manifests of applications', () => {
  it('are no list of nodes, although they refer to the kind Node', () => {
    const text = 'apiVersion: v1\nkind: Endpoints\nsubsets:\n- targetRef:\n    kind: Node\n';
    expect(isConfig({ file: 'endpoints.yaml', text })).toBe(false);
  });

  it('are no templates if their HAProxy serves another program', async () => {
    const text = haproxyFile({ bind: '*:6379', servers: ['r1 cache-1:6379'] }).replaceAll(
      /api|k8s-masters/g,
      'db',
    );
    await expect(importFiles({ 'cache.yaml': `${text}  for i in $(seq 3)\n` })).rejects.toThrow(
      'not part of a control plane',
    );
  });
});

describe('a script that adds values later', () => {
  it('is not told that its HAProxy has nothing to do with masters', async () => {
    const script = `cat > haproxy.cfg <<EOF\n${haproxyFile({ servers: [] })}EOF\n`;
    await expect(importFiles({ 'install.sh': script })).rejects.toThrow('“api” has no servers');
  });
});

describe('values beside the hosts', () => {
  it('name a host that an inventory lists by its address', async () => {
    const text =
      '[masters]\n10.0.0.11 hostname=oak\n10.0.0.12\n10.0.0.13\n[all:vars]\nhostname=x\n';
    const { masters } = await importFiles({ 'hosts.ini': text });
    expect(masters).toHaveLength(3);
    expect(masters[0]).toBe('oak 10.0.0.11');
  });

  it.each([
    [
      'k0sctl',
      `apiVersion: k0sctl.k0sproject.io/v1beta1
spec:
  hosts: [{role: controller, ssh: {address: 10.0.0.11}}]
  k0s: {config: {spec: {network: {podCIDR: 10.8.0.0/16, serviceCIDR: 10.9.0.0/16}}}}
`,
    ],
    [
      'talhelper',
      `clusterPodNets: [10.8.0.0/16]
clusterSvcNets: [10.9.0.0/16]
nodes:
- {ipAddress: 10.0.0.11, controlPlane: true}
`,
    ],
  ])('give the networks of %s', async (_, text) => {
    const { topology } = await importFiles({ 'cluster.yaml': text });
    expect(topology.cluster).toMatchObject({
      podSubnets: ['10.8.0.0/16'],
      serviceSubnets: ['10.9.0.0/16'],
    });
  });
});
