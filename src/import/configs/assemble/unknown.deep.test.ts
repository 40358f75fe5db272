import { describe, expect, it } from 'vitest';
import { inEnglish } from '../../../testing/verdict/tell-scenario.ts';
import { computeTolerance } from '../../../verdict/analysis/compute-tolerance.ts';
import { explainScenario } from '../../../verdict/analysis/scenario/explain-scenario.ts';
import { applyFix } from '../../../verdict/diagnostics/fix.ts';
import { renderDiagnostic } from '../../../verdict/diagnostics/render.ts';
import { checkDesign } from '../../../verdict/diagnostics/run.ts';
import { questionOf } from '../../../verdict/unknown/questions.ts';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import { importConfigs } from '../read-configs.ts';
import { judge } from '../../../verdict/judge/judge.ts';

type Files = Readonly<Record<string, string>>;

async function importAndCheck(files: Files) {
  const { result } = await importConfigs(
    Object.entries(files).map(([file, text]) => ({ file, text })),
  );
  if (!result.ok) throw new Error(inEnglish(result.failure.message));
  const index = indexTopology(result.design.topology);
  const { diagnostics, unknown } = checkDesign(index, { today: '2026-12-24' });
  return {
    index,
    rules: diagnostics.map(({ rule }) => rule),
    problems: diagnostics.map((each) => renderDiagnostic(each, 'en').message),
    unknown: unknown.map(({ fact }) => fact),
    /** What happens to the API when a host fails. */
    without: (name: string) => {
      const host = index.topology.hosts.find((each) => each.name === name);
      return explainScenario(index, { failed: [host?.id ?? ''] }).api;
    },
  };
}

const serverAddresses = (addresses: readonly string[]): string[] =>
  addresses.map((address) => (address.includes(':') ? `[${address}]:6443` : `${address}:6443`));

const haproxyConfig = (...addresses: readonly string[]): string => `frontend kube-api
  bind :::6443 v4v6
  mode tcp
  timeout client 4h
  default_backend masters
backend masters
  mode tcp
  timeout server 4h
  option httpchk GET /readyz
${serverAddresses(addresses)
  .map((server, at) => `  server cp${at} ${server} check check-ssl verify none\n`)
  .join('')}`;

const nginxConfig = (...addresses: readonly string[]): string => `events {}
stream {
  upstream kube-apiserver {
${serverAddresses(addresses)
  .map((server) => `    server ${server};\n`)
  .join('')}  }
  server { listen [::]:6443; proxy_timeout 4h; proxy_pass kube-apiserver; }
}
`;

const v6 = ['2001:db8:7::a1', '2001:db8:7::a2', '2001:db8:7::a3'];
const v4 = ['192.0.2.31', '192.0.2.32', '192.0.2.33'];

const nodeListJson = (...names: readonly string[]): string =>
  JSON.stringify({
    apiVersion: 'v1',
    kind: 'List',
    items: names.map((name) => ({
      apiVersion: 'v1',
      kind: 'Node',
      metadata: { name, labels: { 'node-role.kubernetes.io/control-plane': '' } },
      spec: { taints: [{ key: 'node-role.kubernetes.io/control-plane', effect: 'NoSchedule' }] },
      status: { nodeInfo: { kubeletVersion: 'v1.36.2' } },
    })),
  });

const memberListJson = (...names: readonly string[]): string =>
  JSON.stringify({
    header: { member_id: 1 },
    members: names.map((name, at) => ({
      name,
      peerURLs: [`https://192.0.2.${31 + at}:2380`],
      clientURLs: [`https://192.0.2.${31 + at}:2379`],
    })),
  });

const stacked = `apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: v1.36.2
controlPlaneEndpoint: api.example.internal:6443
etcd:
  local:
    dataDir: /var/lib/etcd
`;

describe('values that no file contains are not wrong', () => {
  it.each<[string, Files]>([
    ['IPv6 masters behind HAProxy', { 'haproxy.cfg': haproxyConfig(...v6) }],
    ['IPv6 masters behind NGINX', { 'nginx.conf': nginxConfig(...v6) }],
    ['IPv4 masters behind HAProxy', { 'haproxy.cfg': haproxyConfig(...v4) }],
    ['IPv4 masters behind NGINX, in another order', { 'lb.conf': nginxConfig(...v4.toReversed()) }],
    [
      'an Ansible inventory with IPv6 addresses',
      {
        'hosts.ini': `[kube_control_plane]\n${v6.map((ip, at) => `n${at} ansible_host=${ip}\n`).join('')}[etcd:children]\nkube_control_plane\n`,
      },
    ],
  ])('%s', async (_, files) => {
    const { rules, unknown } = await importAndCheck(files);
    expect(rules.filter((rule) => !/^(?:lb\/tcp-check|etcd\/quota)/.test(rule))).toEqual([]);
    expect(unknown).toEqual(
      expect.arrayContaining(['kubernetes-version', 'service-network', 'endpoint', 'backup']),
    );
  });

  it('but what a file contains still is', async () => {
    const { rules } = await importAndCheck({
      'kubeadm.yaml': stacked.replace('v1.36.2', 'v1.33.1'),
      'nodes.json': nodeListJson('cp1', 'cp2').replaceAll('v1.36.2', 'v1.33.1'),
    });
    expect(rules).toContain('control-plane/support-ended');
    expect(rules).toContain('control-plane/two-masters-stacked');
  });

  it.each([2, 4])('nor is etcd on %i masters, if no file says where it runs', async (count) => {
    const names = ['m1', 'm2', 'm3', 'm4'].slice(0, count);
    const { rules, unknown } = await importAndCheck({ 'nodes.json': nodeListJson(...names) });
    expect([rules, unknown]).toEqual([[], expect.arrayContaining(['etcd-placement'])]);
  });

  it('but a health check that misses lost masters still is, wherever etcd runs', async () => {
    const { problems } = await importAndCheck({
      'haproxy.cfg': haproxyConfig(...v4).replace('  option httpchk GET /readyz\n', ''),
    });
    expect(problems).toEqual([expect.stringContaining('If one master cannot reach etcd, 33%')]);
  });

  it('names the version that no file has by its etcd', async () => {
    const inventory = '[kube_control_plane]\nm1\nm2\nm3\n[etcd]\ne1\ne2\ne3\n';
    const { index } = await importAndCheck({ 'hosts.ini': inventory });
    expect(index.topology.checks.unknown).toContainEqual({
      fact: 'etcd-version',
      element: index.topology.etcdClusters[0]?.id,
    });
  });

  it('nor is a VIP that an inventory does not have, unless there is only one load balancer', async () => {
    const inventory = (...balancers: readonly string[]): Files => ({
      'hosts.ini': `[kube_control_plane]\nm1\nm2\nm3\n[etcd:children]\nkube_control_plane\n[haproxy]\n${balancers.join('\n')}\n`,
    });
    const two = await importAndCheck(inventory('lb1', 'lb2'));
    expect(two.rules).not.toContain('lb/no-keepalived');
    expect(two.unknown).toContain('load-balancers');
    expect((await importAndCheck(inventory('lb1'))).rules).toContain('lb/single-host');
  });

  it('nor is one master of several, if its file does not list the others', async () => {
    const own = `apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
localAPIEndpoint:
  advertiseAddress: 192.0.2.31
---
${stacked}`;
    const { rules, unknown } = await importAndCheck({ 'kubeadm.yaml': own });
    expect(rules).not.toContain('control-plane/single-master');
    expect(unknown).toContain('masters');
    expect((await importAndCheck({ 'nodes.json': nodeListJson('cp1') })).rules).toContain(
      'control-plane/single-master',
    );
  });
});

it.each<[string, Files, string]>([
  ['one load balancer', { 'haproxy.cfg': haproxyConfig(...v4) }, 'there is a second load balancer'],
  ['one NGINX', { 'nginx.conf': nginxConfig(...v6) }, 'there is a second load balancer'],
  [
    'one load balancer on another port',
    { 'haproxy.cfg': haproxyConfig(...v4).replace(':::6443', ':::8443') },
    'there is a second load balancer',
  ],
  [
    'masters alone',
    { 'nodes.json': nodeListJson('m1', 'm2', 'm3') },
    'there is a load balancer in front of the masters',
  ],
])('names what the verdict of %s rests on', async (_, files, condition) => {
  const { index } = await importAndCheck(files);
  const {
    sentence,
    facts: [fact],
  } = judge(index);
  expect(inEnglish(sentence)).toMatch(new RegExp(`^Fails if \\S+ is lost, unless ${condition}$`));
  const [yes] = (fact && questionOf(index, fact)?.answers) ?? [];
  const after = yes && applyFix(index.topology, yes);
  const answered = indexTopology(after ?? index.topology);
  expect(computeTolerance(answered).tolerates.host?.tolerated).toBe(1);
  expect(judge(answered).likely).toBe('survives');
});

describe('a host that is not a node any longer counts as failed', () => {
  it.each<[string, string, Files]>([
    ['in the list of etcd members', 'm3', { 'members.json': memberListJson('m1', 'm2', 'm3') }],
    ['in another order', 'm3', { 'a-members.json': memberListJson('m3', 'm1', 'm2') }],
    ['under another name', 'old-master', { 'etcd.json': memberListJson('m1', 'old-master', 'm2') }],
    [
      'in the unit of an etcd member, with IPv6',
      'm3',
      {
        'm1/etc/systemd/system/etcd.service':
          '[Service]\nExecStart=/usr/bin/etcd --name m1 --initial-advertise-peer-urls https://[2001:db8::1]:2380 --initial-cluster m1=https://[2001:db8::1]:2380,m2=https://[2001:db8::2]:2380,m3=https://[2001:db8::3]:2380\n',
        'kubeadm.yaml': `${stacked}networking:\n  podSubnet: fd00:1::/56\n  serviceSubnet: fd00:2::/112\n`,
      },
    ],
  ])('%s', async (_, gone, files) => {
    const { problems, unknown, without } = await importAndCheck({
      'kubeadm.yaml': stacked,
      'nodes.json': nodeListJson('m1', 'm2'),
      ...files,
    });
    const [file = ''] = Object.keys(files);
    const found = problems.find((text) => text.includes('contradict'));
    expect(found).toContain(`“${gone}” is in the first of these files`);
    expect(found).toMatch(`${file.split('/').at(-1)}:`);
    expect(found).toContain('nodes.json:');
    expect(unknown).toContain('host-state');
    expect([without('m1'), without('m2'), without(gone)]).toEqual([
      'unavailable',
      'unavailable',
      'available',
    ]);
  });

  it('in the backends of a load balancer', async () => {
    const config = haproxyConfig(...v4).replaceAll(' cp', ' m');
    const { problems } = await importAndCheck({
      'haproxy.cfg': config,
      'nodes.json': nodeListJson('m0', 'm1'),
    });
    expect(problems).toContainEqual(expect.stringContaining('“m2” is in the first of these files'));
  });

  it('but not an external etcd, whose hosts never are nodes', async () => {
    const { problems } = await importAndCheck({
      'members.json': memberListJson('db1', 'db2', 'db3'),
      'nodes.json': nodeListJson('m1', 'm2', 'm3'),
    });
    expect(problems.filter((text) => text.includes('contradict'))).toEqual([]);
  });
});

it.each([
  ['192.0.2.9', '192.0.2.10', '192.0.2.9', 'unavailable'],
  ['2001:db8::9', '2001:db8::10', '2001:db8::9', 'unavailable'],
  ['192.0.2.9', '192.0.2.10', '192.0.2.9\n    192.0.2.10', 'available'],
])('compares the addresses that VRRP partners advertise: %s and %s', async (...given) => {
  const [vip, second, partner, expected] = given;
  const file = (priority: number, addresses: string): string =>
    `vrrp_instance api {\n  interface eth0\n  virtual_router_id 61\n  priority ${priority}\n  virtual_ipaddress {\n    ${addresses}\n  }\n}\n`;
  const { without } = await importAndCheck({
    'haproxy.cfg': haproxyConfig(...v4),
    'lb1/keepalived.conf': file(150, `${vip}\n    ${second}`),
    'lb2/keepalived.conf': file(100, partner),
  });
  expect(without('nobody')).toBe(expected);
});
