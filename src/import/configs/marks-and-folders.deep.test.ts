import { describe, expect, it } from 'vitest';
import { renderMessage } from '../../design/model/message.ts';
import { importConfigs, type GivenConfig } from './read-configs.ts';

/** The hosts with their addresses, or why the files are refused. */
async function importedHostsOrError(...files: GivenConfig[]): Promise<readonly string[] | string> {
  const { result } = await importConfigs(files);
  if (!result.ok) return renderMessage(result.failure.message, 'en');
  return result.design.topology.hosts.map(({ name, addresses }) => [name, ...addresses].join(' '));
}

const haproxyConfig = (bind: string, ...servers: string[]): string =>
  `frontend api
  bind ${bind}
  default_backend k8s-masters
backend k8s-masters
${servers.map((server) => `  server ${server} check`).join('\n')}
`;
const keepalivedConfig = (address: string): string => `vrrp_instance api {
  state MASTER
  interface eth0
  virtual_router_id 51
  priority 100
  virtual_ipaddress {
    ${address}
  }
}
`;

describe('a word that nobody has replaced', () => {
  it.each([
    'ipaddress',
    'IP_ADDRESS',
    '<IP>',
    'master-ip',
    'your_ip_here',
    'masterIP',
    'x.x.x.x',
    'MASTER_ADDR',
  ])('is no address that several masters share: %s', async (word) => {
    const text = haproxyConfig('*:6443', ...[1, 2, 3].map((n) => `master${n} ${word}:6443`));
    expect(await importedHostsOrError({ file: 'haproxy.cfg', text })).toEqual([
      'lb-1',
      'master1',
      'master2',
      'master3',
    ]);
  });

  it.each(['ip-10-0-0-11', 'master-1.example.com', 'shipping-1', 'zip'])(
    'differs from a real name, which two servers can share: %s',
    async (name) => {
      const text = haproxyConfig('*:6443', `a ${name}:6443`, `b ${name}:6443`);
      expect(await importedHostsOrError({ file: 'haproxy.cfg', text })).toHaveLength(2);
    },
  );

  it('is not imported beside an example on the same page', async () => {
    const pattern = haproxyConfig('lb_ip:6443', 'name1 ip1:6443', 'name2 master2_ip:6443');
    const example = haproxyConfig('10.0.0.5:6443', 'm1 10.0.0.11:6443', 'm2 10.0.0.12:6443');
    const text = `Add:\n\`\`\`\n${pattern}\`\`\`\nExample:\n\`\`\`\n${example}\`\`\`\n`;
    expect(await importedHostsOrError({ file: 'README.md', text })).toEqual([
      'lb-1 10.0.0.5',
      'm1 10.0.0.11',
      'm2 10.0.0.12',
    ]);
  });

  it.each([
    ['keepalived.conf', keepalivedConfig('<VIP>/24'), '<VIP>/24'],
    ['keepalived.conf', keepalivedConfig('__VIP__'), '__VIP__'],
    ['keepalived.conf', keepalivedConfig('@VIP@'), '@VIP@'],
    ['etcd.conf.erb', 'ETCD_NAME="<%= @name %>"\nETCD_INITIAL_CLUSTER="<%= @all %>"\n', '<%='],
    [
      'kube-vip.yaml',
      `kind: Pod
spec:
  containers:
  - image: ghcr.io/kube-vip/kube-vip:v0.8.9
    env:
    - {name: vip_arp, value: "true"}
    - {name: cp_enable, value: "true"}
    - {name: address, value: $vip}
`,
      '$vip',
    ],
  ])('is the reason for a refusal: %s', async (file, text, mark) => {
    const refusal = await importedHostsOrError({ file, text });
    expect(refusal).toContain('unrendered template');
    expect(refusal).toContain(mark);
  });
});

describe('files of one host', () => {
  const balancer = haproxyConfig('10.0.0.5:6443', 'm1 10.0.0.11:6443');

  it.each(['', 'lb/', 'a/b/', 'C:\\lb\\'])('are joined in the folder “%s”', async (folder) => {
    const found = await importedHostsOrError(
      { file: `${folder}haproxy.cfg`, text: balancer },
      { file: `${folder}keepalived.conf`, text: keepalivedConfig('10.0.0.100') },
    );
    expect(found).toEqual(['lb-1 10.0.0.5', 'm1 10.0.0.11']);
  });

  it('are not joined if their folders differ', async () => {
    const found = await importedHostsOrError(
      { file: 'one/haproxy.cfg', text: balancer },
      { file: 'two/keepalived.conf', text: keepalivedConfig('10.0.0.100') },
    );
    expect(found).toHaveLength(3);
  });

  it('use only the first of two instances with the same name, as keepalived does', async () => {
    const text = keepalivedConfig('10.0.0.100') + keepalivedConfig('10.0.0.200');
    const { result } = await importConfigs([{ file: 'keepalived.conf', text }]);
    if (!result.ok) throw new Error('refused');
    expect(result.design.topology.endpoints).toMatchObject([{ address: '10.0.0.100' }]);
  });
});

it.each([
  ['kube-api', 'k8s-masters', 443, 3],
  ['openshift-api', 'control', 443, 3],
  ['https', 'web', 443, 0],
  ['k8s-api-gateway', 'apps', 443, 0],
  ['kube-api', 'etcd', 2379, 0],
])('finds the masters behind %s, %s on port %i', async (front, back, port, hosts) => {
  const text = `frontend ${front}
  bind *:${port}
  default_backend ${back}
backend ${back}
  server m1 10.0.0.11:${port} check
  server m2 10.0.0.12:${port} check
`;
  const found = await importedHostsOrError({ file: 'haproxy.cfg', text });
  expect(typeof found === 'string' ? 0 : found.length).toBe(hosts);
});

it('finds the other masters in the certificates of the first', async () => {
  const text = `apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
localAPIEndpoint: {advertiseAddress: 10.0.0.11}
nodeRegistration: {name: node-1}
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: v1.36.1
controlPlaneEndpoint: 10.0.0.100:6443
apiServer: {certSANs: [10.0.0.100, 10.0.0.11, 10.0.0.12, 10.0.0.13]}
etcd: {local: {peerCertSANs: [node-1, node-2, node-3]}}
`;
  expect(await importedHostsOrError({ file: 'kubeadm.yaml', text })).toEqual([
    'node-1 10.0.0.11',
    'node-2 10.0.0.12',
    'node-3 10.0.0.13',
  ]);
});

it.each([
  ['enable_dual_stack_networks: false', 1],
  ['ipv6_stack: false', 1],
  ['ipv6_stack: true', 2],
  ['ipv4_stack: false\nipv6_stack: true', 1],
])('uses the networks of kubespray that %j turns on', async (setting, count) => {
  const { result } = await importConfigs([
    {
      file: 'all.yml',
      text: `kube_pods_subnet: 10.233.64.0/18\nkube_pods_subnet_ipv6: fd00:10:64::/112\n${setting}\n`,
    },
    { file: 'inventory.ini', text: '[kube_control_plane]\nnode1 ansible_host=10.0.0.11\n' },
  ]);
  expect(result.ok && result.design.topology.cluster.podSubnets).toHaveLength(count);
});
