import { describe, expect, it } from 'vitest';
import { haproxyFile, importFiles, keepalivedFile } from '../../../testing/imports/imported.ts';

const serverConfig = (n: number, more = 'server: https://10.0.0.100:9345'): string =>
  `${more}\ntoken: hunter2\nnode-name: cp-${n}\nnode-ip: 10.0.0.1${n}\ntls-san: [10.0.0.100, api.example.com]\n`;

describe('config.yaml of k3s and RKE2', () => {
  it('gives one host and its installer, and asks for the others', async () => {
    const design = await importFiles({
      'config.yaml': `${serverConfig(2)}cluster-cidr: 10.42.0.0/16\n`,
    });
    expect(design).toMatchObject({ masters: ['cp-2 10.0.0.12'], alarms: [] });
    expect(design.unknown).toContain('masters');
    expect(design.topology.cluster).toMatchObject({
      endpoint: '10.0.0.100',
      podSubnets: ['10.42.0.0/16'],
    });
    expect(design.topology.cluster.installer).toBe('rke2');
    expect(JSON.stringify(design)).not.toContain('hunter2');
  });

  it('gives the cluster from the files of all hosts', async () => {
    const design = await importFiles({
      'cp-1/etc/rancher/k3s/config.yaml': serverConfig(1, 'cluster-init: true'),
      'cp-2/etc/rancher/k3s/config.yaml': serverConfig(2, 'server: https://10.0.0.11:6443'),
      'cp-3/etc/rancher/k3s/config.yaml': serverConfig(3, 'server: https://10.0.0.11:6443'),
      'agent-1/etc/rancher/k3s/config.yaml': 'server: https://10.0.0.11:6443\nnode-ip: 10.0.0.21\n',
    });
    expect(design.members).toEqual(['cp-1 10.0.0.11', 'cp-2 10.0.0.12', 'cp-3 10.0.0.13']);
    // The address for joining is not the API endpoint.
    expect(design).toMatchObject({ workers: ['agent-1 10.0.0.21'], alarms: [] });
    expect(design.topology.endpoints).toMatchObject([{ kind: 'node-proxy' }]);
    expect(design.unknown).not.toContain('masters');
  });

  it('keeps servers apart that advertise the address of their load balancer', async () => {
    const file = (n: number): string => `${serverConfig(n)}advertise-address: 10.0.0.100\n`;
    const design = await importFiles({
      'cp-1/config.yaml': file(1),
      'cp-2/config.yaml': file(2),
      'cp-3/config.yaml': file(3),
    });
    expect(design.masters).toEqual(['cp-1 10.0.0.11', 'cp-2 10.0.0.12', 'cp-3 10.0.0.13']);
    expect(design.alarms).toContain('control-plane/bind-address');
  });

  it('adds no master for a file that all servers share', async () => {
    const design = await importFiles({
      'config.yaml': 'server: https://10.0.0.100:9345\ntls-san: [10.0.0.100]\n',
      'haproxy.cfg': haproxyFile({ check: 'option tcp-check' }),
      'keepalived.conf': keepalivedFile(),
    });
    expect(design.masters).toHaveLength(3);
    // The servers join at a port that this HAProxy lacks.
    expect(design.alarms).toEqual(['port-not-forwarded']);
  });

  it('does not guess whether a joining host is a server', async () => {
    const design = await importFiles({
      'config.yaml': 'server: https://10.0.0.100:9345\nnode-name: node-2\n',
    });
    expect(design).toMatchObject({ masters: [], workers: [] });
    expect(design.notes).toContain('could belong to either a server or an agent');
  });

  it('reads an external etcd, and names another database without its password', async () => {
    const store = (url: string) =>
      importFiles({ 'config.yaml': serverConfig(1, `datastore-endpoint: ${url}`) });
    const etcd = await store(
      'https://10.0.0.31:2379,https://10.0.0.32:2379,https://10.0.0.33:2379',
    );
    expect(etcd.members).toEqual(['etcd-1 10.0.0.31', 'etcd-2 10.0.0.32', 'etcd-3 10.0.0.33']);
    const sql = await store('postgres://k3s:letmein@10.0.0.40/k3s');
    expect(sql.topology.checks.datastore).toBe('postgres');
    expect(JSON.stringify(sql)).not.toContain('letmein');
  });

  it('refuses a template', async () => {
    const text = 'tls-san:\n{% for name in names %}\n  - {{ name }}\n{% endfor %}\n';
    await expect(importFiles({ 'config.yaml.j2': text })).rejects.toThrow('unrendered template');
  });
});

it('reads the commands that install k3s', async () => {
  const design = await importFiles({
    'install.sh': `VIP=10.0.0.100
curl -sfL https://get.k3s.io | INSTALL_K3S_VERSION=v1.35.1+k3s1 sh -s - server \\
  --cluster-init --node-ip 10.0.0.11 --tls-san $VIP
curl -sfL https://get.k3s.io | K3S_URL=https://$VIP:6443 sh -s - --node-ip=10.0.0.21
`,
  });
  expect(design).toMatchObject({
    masters: ['master-1 10.0.0.11'],
    workers: ['worker-1 10.0.0.21'],
  });
  expect(design.topology.cluster).toMatchObject({
    endpoint: '10.0.0.100',
    kubernetesVersion: '1.35.1',
  });
});
