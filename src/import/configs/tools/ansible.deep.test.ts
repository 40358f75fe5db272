import { describe, expect, it } from 'vitest';
import { readConfig } from '../../../testing/imports/read-config.ts';
import { ansibleReader } from './ansible.ts';

describe('inventories', () => {
  it('reads groups, ranges, old names and variables in INI, but no passwords', () => {
    const { facts, of, notes } = readConfig(
      ansibleReader,
      `[all]
cp[01:03]\tansible_host=jump.example.com ansible_ssh_pass='s3cret # not a comment'
w1 ip=10.0.0.31 # a worker
lb-1 ansible_host=10.0.0.41
router ip=10.0.0.1

[kube-master]
cp[01:03]
[etcd:children]
kube-master
[kube-node]
w1
[k8s-cluster:children]
kube-master
kube-node
[k8s-cluster:vars]
node_labels={'topology.kubernetes.io/zone': 'a'}
[all:vars]
kube_version = v1.34.1
loadbalancer_apiserver={'address': '10.0.0.40', 'port': 8443}
apiserver_loadbalancer_domain_name="api.example.com"
`,
    );
    expect(of('machine')).toMatchObject([
      { at: { line: 2 }, machine: { names: ['cp01'] }, zone: 'a' },
      { machine: { names: ['cp02'] } },
      { machine: { names: ['cp03'], addresses: [] }, roles: ['control-plane', 'etcd'] },
      { machine: { names: ['w1'], addresses: ['10.0.0.31'] }, roles: ['worker'] },
      { machine: { names: ['lb-1'] }, roles: ['load-balancer'] },
    ]);
    expect(of('etcd')).toHaveLength(3);
    expect(of('cluster')).toMatchObject([
      {
        settings: { kubernetesVersion: '1.34.1', endpoint: 'api.example.com' },
        endpointPort: 8443,
        endpointAddress: '10.0.0.40',
      },
    ]);
    expect(notes).toEqual([
      expect.stringMatching(/^2 “cp01” and “cp02” have the same address, jump.example.com/),
      expect.stringMatching(/^4 Quorate guessed from the name that lb-1 is a load balancer/),
      expect.stringMatching(/^5 “router”.*skipped/),
    ]);
    expect(JSON.stringify(facts)).not.toContain('s3cret');
  });

  it('reads the output of ansible-inventory, with the location of hosts', () => {
    const listed = {
      _meta: {
        hostvars: { n1: { ip: '10.0.0.11', rack: 'r1' }, n2: { ip: '10.0.0.12', az: 'b' } },
      },
      all: { children: ['ungrouped', 'k8s_cluster'], vars: { zone: 'cn' } },
      k8s_cluster: { children: ['kube_control_plane'] },
      kube_control_plane: { hosts: ['n1', 'n2'] },
    };
    const { of } = readConfig(ansibleReader, JSON.stringify(listed, null, 4));
    expect(of('machine')).toMatchObject([
      { machine: { addresses: ['10.0.0.11'] }, roles: ['control-plane'], rack: 'r1' },
      { machine: { addresses: ['10.0.0.12'] }, zone: 'b' },
    ]);
  });

  it('recognises the groups of k3s', () => {
    const { of } = readConfig(
      ansibleReader,
      `k3s_cluster:
  children:
    server: { hosts: { 10.0.0.11: } }
    agent: { hosts: { 10.0.0.31: } }
  vars: { token: "s3cret" }
`,
    );
    expect(of('machine').map(({ roles }) => roles)).toEqual([['control-plane'], ['worker']]);
  });

  it('reads YAML and uses the closest variable', () => {
    const { of } = readConfig(
      ansibleReader,
      `# ours
all:
  vars: { ip: 10.0.0.99 }
  hosts:
    n1: { ip: 10.0.0.11, ansible_host: 192.0.2.11 }
    n2:
      ip6: fd00::12
  children:
    kube_control_plane:
      vars: { ip: 10.0.0.98 }
      hosts: { n1: , n2: }
    etcd: { children: { kube_control_plane: } }
`,
    );
    expect(of('machine')).toMatchObject([
      { machine: { names: ['n1'], addresses: ['10.0.0.11', '192.0.2.11'] } },
      { machine: { names: ['n2'], addresses: ['10.0.0.98', 'fd00::12'] } },
    ]);
    expect(of('etcd')).toHaveLength(2);
  });

  it('reads the load balancers of kubeasz with their virtual address', () => {
    const { of } = readConfig(
      ansibleReader,
      `[etcd]
10.0.0.11
[kube_master]
10.0.0.11 k8s_nodename='cp-1'
[kube_node]
10.0.0.31
[ex_lb]
10.0.0.41 LB_ROLE=backup EX_APISERVER_VIP=10.0.0.40 EX_APISERVER_PORT=8443
10.0.0.42 LB_ROLE=master EX_APISERVER_VIP=10.0.0.40 EX_APISERVER_PORT=8443
[all:vars]
SECURE_PORT="6443"
SERVICE_CIDR="10.68.0.0/16"
cluster_dir="{{ base_dir }}/clusters/x"
`,
    );
    const [backup, master] = of('virtual-address');
    expect(backup).toMatchObject({
      by: 'keepalived',
      machine: { addresses: ['10.0.0.41'] },
      peers: [{ addresses: ['10.0.0.42'] }],
      settings: { address: '10.0.0.40' },
    });
    expect(master?.priority).toBe(120);
    expect(of('proxy')).toMatchObject([
      {
        settings: { port: 8443 },
        backends: [{ machine: { names: ['cp-1'], addresses: ['10.0.0.11'] }, port: 6443 }],
      },
      {},
    ]);
    expect(of('cluster')).toMatchObject([{ settings: { serviceSubnets: ['10.68.0.0/16'] } }]);
  });

  it('adds a proxy to every node if kubeasz has no load balancer', () => {
    const { of } = readConfig(
      ansibleReader,
      '[kube_master]\n10.0.0.11\n[ex_lb]\n[all:vars]\nCLUSTER_CIDR="172.20.0.0/16"\n',
    );
    expect(of('proxy')).toMatchObject([
      { boundTo: ['127.0.0.1'], backends: [{ machine: { addresses: ['10.0.0.11'] } }] },
    ]);
  });

  it('reads files of variables', () => {
    const spray = readConfig(
      ansibleReader,
      `loadbalancer_apiserver:
  address: 10.0.0.40
  port: 8443
etcd_deployment_type: host
kube_vip_enabled: true
kube_vip_address: 10.0.0.50
kube_pods_subnet: "{{ pods }}"
kube_service_addresses: 10.233.0.0/18
`,
    );
    expect(spray.of('cluster')).toEqual([
      {
        kind: 'cluster',
        at: { file: 'file', line: 1 },
        settings: { serviceSubnets: ['10.233.0.0/18'], endpoint: '10.0.0.40' },
        endpointPort: 8443,
        lacksNodeProxy: true,
      },
    ]);
    expect(spray.of('etcd')).toMatchObject([{ placement: 'external', members: [] }]);
    expect(spray.of('virtual-address')).toMatchObject([{ settings: { address: '10.0.0.50' } }]);
    expect(readConfig(ansibleReader, 'K8S_VER: "1.34.1"\n').of('cluster')).toMatchObject([
      { settings: { kubernetesVersion: '1.34.1' } },
    ]);
  });

  it('creates no host for a template and no master for an unknown group', () => {
    const template = readConfig(
      ansibleReader,
      '[masters]\n{{ name }} ansible_host={{ ip }}\ncp-2 ansible_host=x.x.x.x\n',
    );
    expect(template.of('machine')).toMatchObject([{ machine: { names: ['cp-2'], addresses: [] } }]);
    expect(template.notes).toEqual([
      expect.stringMatching(/^2 some hosts are template placeholders/),
      expect.stringMatching(/^3 the address of “cp-2”/),
    ]);
    expect(() => readConfig(ansibleReader, '[masters]\n{{ name }} ip={{ ip }}\n')).toThrow(
      /^2 This file is an unrendered template, with {{ name }}/,
    );
    const terraform =
      '[all]\n%{ for n, ip in m ~}\nm-${n} ansible_host=${ip}\n%{ endfor ~}\n[master]\n';
    expect(() => readConfig(ansibleReader, terraform)).toThrow(
      /^2 This file is an unrendered template/,
    );
    expect(() => readConfig(ansibleReader, '[kube_control_plane]\n# n1\n')).toThrow(/are empty/);
    expect(() => readConfig(ansibleReader, '[web]\na ansible_host=10.0.0.1\n')).toThrow(
      /kube_control_plane/,
    );
  });

  it('reports the line of a tab that breaks an inventory', () => {
    const text =
      'all:\n  hosts:\n\tcp-1:\n  children:\n    kube_control_plane:\n      hosts:\n        cp-1:\n';
    expect(ansibleReader.canRead(text, 'hosts.yaml')).toBe(true);
    expect(() => readConfig(ansibleReader, text)).toThrow(/^3 YAML does not allow tabs/);
  });

  it.each([
    ['a unit', '[Unit]\nDescription=etcd\n[Install]\nWantedBy=multi-user.target\n'],
    ['settings', '[master]\nport = 80\n'],
    ['values of a chart', 'ingress:\n  hosts:\n    - a.example.com\n'],
    ['a topology', 'apiVersion: quorate/v3\nkind: Topology\nhosts:\n  - id: m1\n'],
    ['an inventory of something else', 'web:\n  hosts:\n    a:\n'],
    ['a page', '# Hosts\n```ini\n[kube_master]\ncp-1\n```\n'],
  ])('does not recognise %s', (_, text) => {
    expect(ansibleReader.canRead(text, 'x')).toBe(false);
  });
});
