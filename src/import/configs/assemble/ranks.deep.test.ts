import { describe, expect, it } from 'vitest';
import { haproxyFile, importFiles, keepalivedFile } from '../../../testing/imports/imported.ts';

const threeMasters = ['m1 10.0.0.11', 'm2 10.0.0.12', 'm3 10.0.0.13'];
const threeFiles = (make: (n: number) => readonly [string, string]): Record<string, string> =>
  Object.fromEntries([1, 2, 3].map(make));
const nodeTable = (address: (n: number) => string): string =>
  `NAME  STATUS  ROLES  AGE  VERSION  INTERNAL-IP\n${[1, 2, 3].map((n) => `m${n}  Ready  control-plane  1d  v1.35.1  ${address(n)}\n`).join('')}`;
const apiServerManifest = (address: string): string => `kind: Pod
spec:
  containers:
  - command: [kube-apiserver, --advertise-address=${address}, "--etcd-servers=https://127.0.0.1:2379"]
`;
const manifest = 'etc/kubernetes/manifests/kube-apiserver.yaml';

describe('a lower list', () => {
  it('adds no masters that may be those of the inventory, and says so', async () => {
    const design = await importFiles({
      inventory: '[masters]\nalpha\nbravo\ncharlie\n',
      'haproxy.cfg': haproxyFile(),
    });
    expect(design).toMatchObject({
      masters: ['alpha', 'bravo', 'charlie'],
      leftOut: ['unmatched 10.0.0.11', 'unmatched 10.0.0.12', 'unmatched 10.0.0.13'],
    });
    expect(design.alarms).not.toContain('lb/backends-incomplete');
  });

  it('does not put its address of a host before that of the node', async () => {
    const { masters, notes } = await importFiles({
      'hosts.csv': 'name,ip,role\nm1,192.168.0.11,master\n',
      'nodes.txt': nodeTable((n) => `10.0.0.1${n}`),
    });
    expect(masters[0]).toBe('m1 10.0.0.11 192.168.0.11');
    expect(notes).toContain('“m1” is 10.0.0.11 here, but 192.168.0.11 in hosts.csv:2');
  });

  it('does not move a node to another zone, and says so', async () => {
    const node = {
      kind: 'Node',
      metadata: {
        name: 'm1',
        labels: { 'node-role.kubernetes.io/control-plane': '', 'topology.kubernetes.io/zone': 'a' },
      },
    };
    const { topology, leftOut } = await importFiles({
      'hosts.csv': 'name,ip,role,zone\nm1,10.0.0.11,master,b\n',
      'nodes.json': JSON.stringify({ apiVersion: 'v1', kind: 'List', items: [node] }),
    });
    expect(topology.failureDomains).toMatchObject([{ name: 'a' }]);
    expect(leftOut).toEqual(['location m1']);
  });

  it('wins against an inventory that only has an example', async () => {
    const design = await importFiles({
      inventory: '[masters]\nhost\n',
      'haproxy.cfg': haproxyFile(),
    });
    expect(design).toMatchObject({ masters: threeMasters, leftOut: ['unmatched host'] });
  });

  it('makes no master of a worker that a load balancer forwards to', async () => {
    const design = await importFiles({
      inventory:
        '[masters]\nm1 ansible_host=10.0.0.11\nm2 ansible_host=10.0.0.12\n[workers]\nw1 ansible_host=10.0.0.13\n',
      'haproxy.cfg': haproxyFile({ servers: ['m1 10.0.0.11:6443', 'w1 10.0.0.13:6443'] }),
    });
    expect(design).toMatchObject({
      masters: threeMasters.slice(0, 2),
      leftOut: ['backend 10.0.0.13'],
    });
    expect(design.alarms).toContain('lb/backends-incomplete');
  });

  it('adds no etcd that runs on the cluster, such as that of the pod network', async () => {
    const design = await importFiles({
      'nodes.txt': nodeTable((n) => `10.0.0.1${n}`),
      'calico.yaml': `kind: DaemonSet
spec: {template: {spec: {containers: [{args: ["etcd --name=calico --advertise-client-urls=http://10.0.0.50:6666"]}]}}}
`,
    });
    expect(design.members).toEqual(threeMasters);
  });

  it('joins nodes that are named by their address', async () => {
    const design = await importFiles({
      'nodes.txt': `NAME  STATUS  ROLES  AGE  VERSION\n${[1, 2, 3].map((n) => `10.0.0.1${n}  Ready  control-plane  1d  v1.35.1\n`).join('')}`,
      'haproxy.cfg': haproxyFile(),
    });
    expect(design.masters).toHaveLength(3);
    expect(design.leftOut).toEqual([]);
  });

  it('takes no address for the name of a further host', async () => {
    const design = await importFiles({
      inventory: '[masters]\n10.0.0.11\n',
      'haproxy.cfg': haproxyFile({ servers: ['10.0.0.11 10.0.0.11:6443'] }),
    });
    expect(design).toMatchObject({ masters: ['master-1 10.0.0.11'], leftOut: [] });
  });

  it('adds no load balancer for a template without servers', async () => {
    const design = await importFiles({
      inventory: '[masters]\nm1\nm2\nm3\n[lb]\nedge\n',
      'haproxy.cfg.j2': `${haproxyFile({ servers: [] })}{% for m in all %}\n  server {{ m }} {{ m }}:6443\n{% endfor %}\n`,
      'other/haproxy.cfg.j2': `${haproxyFile({ servers: [] })}{% for m in all %}\n  server {{ m }} {{ m }}:6443\n{% endfor %}\n`,
    });
    expect(design.balancers).toEqual(['edge']);
    expect(design.alarms).not.toContain('lb/backends-incomplete');
  });

  it('adds the master that a load balancer lacks', async () => {
    const design = await importFiles({
      'haproxy.cfg': haproxyFile({ servers: ['m1 10.0.0.11:6443', 'm2 10.0.0.12:6443'] }),
      ...threeFiles((n) => [`m${n}/${manifest}`, apiServerManifest(`10.0.0.1${n}`)]),
    });
    expect(design).toMatchObject({ masters: threeMasters, leftOut: [] });
    expect(design.alarms).toContain('lb/backends-incomplete');
  });

  it('adds no etcd members for the name under which clients reach them', async () => {
    const design = await importFiles({
      'haproxy.cfg': haproxyFile(),
      'etcd.env': `ETCD_NAME=e1\nETCD_INITIAL_CLUSTER=${[1, 2, 3].map((n) => `e${n}=https://10.0.0.3${n}:2380`).join()}\n`,
      'kubeadm.yaml':
        'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\netcd: {external: {endpoints: ["https://etcd.example.com:2379"]}}\n',
    });
    expect(design.members).toEqual(['e1 10.0.0.31', 'e2 10.0.0.32', 'e3 10.0.0.33']);
    expect(design.leftOut).toEqual(['unmatched etcd.example.com']);
  });
});

it('makes no masters of the hosts on which kubeadm only sets up etcd', async () => {
  const members = [1, 2, 3].map((n) => `etcd-${n}=https://10.0.0.3${n}:2380`).join();
  const design = await importFiles({
    'lb-1/haproxy.cfg': haproxyFile(),
    ...threeFiles((n) => [
      `etcd-${n}/kubeadmcfg.yaml`,
      `apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
nodeRegistration: {name: etcd-${n}}
localAPIEndpoint: {advertiseAddress: 10.0.0.3${n}}
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
etcd:
  local:
    serverCertSANs: [10.0.0.3${n}]
    extraArgs:
    - {name: initial-cluster, value: "${members}"}
    - {name: name, value: etcd-${n}}
`,
    ]),
  });
  expect(design).toMatchObject({
    masters: threeMasters,
    members: ['etcd-1 10.0.0.31', 'etcd-2 10.0.0.32', 'etcd-3 10.0.0.33'],
    leftOut: [],
  });
  expect(design.topology.etcdClusters).toMatchObject([{ placement: 'external' }]);
  expect(design.topology.cluster.kubeadm).toBeUndefined();
});

describe('the holders of a VIP', () => {
  const pair = (name: string, network: number, haproxy: string): [string, string][] =>
    [1, 2].flatMap((n): [string, string][] => [
      [`${name}-${n}/etc/haproxy/haproxy.cfg`, haproxy],
      [
        `${name}-${n}/etc/keepalived/keepalived.conf`,
        keepalivedFile({
          address: `10.0.0.${network}0`,
          priority: `10${n}`,
          more: `mcast_src_ip 10.0.0.${network}${n}`,
        }),
      ],
    ]);
  const ingress = 'listen web\n  bind *:80\n  mode tcp\n  server w1 10.0.0.41:30080 check\n';
  const endpoint =
    'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\ncontrolPlaneEndpoint: 10.0.0.20:6443\n';

  it.each([[{}], [{ 'kubeadm.yaml': endpoint }]])(
    'are no load balancers of the API if it is that of the ingress',
    async (more) => {
      const files = [...pair('lb', 2, haproxyFile()), ...pair('worker', 4, ingress)];
      const design = await importFiles({ ...Object.fromEntries(files), ...more });
      expect(design).toMatchObject({
        balancers: ['lb-1 10.0.0.21', 'lb-2 10.0.0.22'],
        endpoints: ['vip 10.0.0.20'],
        leftOut: [],
      });
      expect(design.notes).toContain('10.0.0.40 is skipped');
    },
  );

  it('are not named after the folders of an Ansible role', async () => {
    const { balancers } = await importFiles({
      'haproxy.cfg': haproxyFile(),
      'roles/vip/files/keepalived.conf': keepalivedFile(),
      'roles/vip/templates/keepalived.conf': keepalivedFile(),
    });
    expect(balancers).toEqual(['lb-1']);
  });

  it('are the load balancers of an inventory, whatever their folders are called', async () => {
    const design = await importFiles({
      inventory:
        '[masters]\nm1 ansible_host=10.0.0.11\n[lb]\noak ansible_host=10.0.0.5\nelm ansible_host=10.0.0.6\n',
      ...threeFiles((n) => [`site${n}/keepalived.conf`, keepalivedFile({ priority: `10${n}` })]),
    });
    expect(design.balancers).toEqual(['oak 10.0.0.5', 'elm 10.0.0.6']);
    expect(design.leftOut).toEqual(['unmatched site3']);
  });
});

describe('an address that several hosts have', () => {
  it('does not join the nodes of a list', async () => {
    const { masters } = await importFiles({ 'nodes.txt': nodeTable(() => '10.0.2.15') });
    expect(masters).toEqual(['m1 10.0.2.15', 'm2 10.0.2.15', 'm3 10.0.2.15']);
  });

  it('does not join masters that advertise their load balancer', async () => {
    const { masters } = await importFiles({
      'nodes.txt': nodeTable((n) => `10.0.0.1${n}`),
      ...threeFiles((n) => [`m${n}/${manifest}`, apiServerManifest('10.0.0.100')]),
    });
    expect(masters).toEqual(threeMasters);
  });
});

it('does not mix a page with files that list the masters', async () => {
  const old = haproxyFile({ servers: ['m1 10.0.0.11:6443', 'old 10.0.0.19:6443'] });
  const design = await importFiles({
    'nodes.txt': nodeTable((n) => `10.0.0.1${n}`),
    'README.md': `# Guide\n\n\`\`\`\n${old}\`\`\`\n`,
  });
  expect(design).toMatchObject({ masters: threeMasters, balancers: [] });
});

describe('an etcd that the files do not settle', () => {
  it('is incomplete if they say both stacked and external', async () => {
    const { leftOut } = await importFiles({
      'nodes.txt': nodeTable((n) => `10.0.0.1${n}`),
      [`m1/${manifest}`]: apiServerManifest('10.0.0.11'),
      [`m2/${manifest}`]: apiServerManifest('10.0.0.12').replace('127.0.0.1', '10.0.0.31'),
    });
    expect(leftOut.join()).toContain('etcd');
  });

  it.each([
    ['control-plane,master', true],
    ['control-plane,etcd,master', false],
  ])('is incomplete for k3s with the roles %s: %s', async (roles, isIncomplete) => {
    const table = nodeTable((n) => `10.0.0.1${n}`)
      .replaceAll('control-plane', roles)
      .replaceAll('v1.35.1', 'v1.35.1+k3s1');
    const { leftOut } = await importFiles({ 'nodes.txt': table });
    expect(leftOut.join().includes('datastore')).toBe(isIncomplete);
  });
});

it.each([
  ['10.0.0.1', 'curl -sk https://localhost:6443/ && curl -sk https://10.0.0.100:6443/'],
  ['10.0.0.1', 'VIP=10.0.0.100\nPORT="6443"\ncurl -sk https://$VIP:$PORT/'],
  ['10.0.0.1', 'nc -z 10.0.0.100 6443'],
  ['fd00::1', 'curl -sk https://[fd00::100]:6443/'],
])('invents no load balancer on %s… if the check is %j', async (start, check) => {
  const keepalived = keepalivedFile({ address: `${start}00`, script: '"/etc/check.sh"' });
  const design = await importFiles({
    'nodes.txt': nodeTable((n) => `${start}${n}`),
    ...threeFiles((n) => [`m${n}/keepalived.conf`, keepalived]),
    'check.sh': `#!/bin/sh\n${check}\n`,
  });
  const balancers = design.topology.components.filter(({ kind }) => kind === 'load-balancer');
  expect(balancers).toMatchObject(threeMasters.map(() => ({ software: 'none', port: 6443 })));
});

it.each(['10.0.0.<m1 IP>', '<主机 地址>', '[your ip]'])(
  'keeps the hosts of an inventory with the gap %s',
  async (gap) => {
    const inventory = `[masters]\nm1 ansible_host=${gap}\n[slaves]\nw1\n`;
    const { topology } = await importFiles({ inventory });
    expect(topology.hosts).toMatchObject(['m1', 'w1'].map((name) => ({ name, addresses: [] })));
  },
);

it('takes the port for logins in a table for no port of a load balancer', async () => {
  const { topology } = await importFiles({
    'hosts.csv': 'name,ip,role,port\nm1,10.0.0.1,master,2222\nlb1,10.0.0.5,lb,2222\n',
  });
  expect(topology.components[0]).toMatchObject({ kind: 'load-balancer', port: 6443 });
});
