import { expect, it } from 'vitest';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { isUnknown } from '../../../design/model/provenance/unknown-facts.ts';
import { importedDesign } from '../../../testing/imports/host-files.ts';
import { runDiagnostics } from '../../../verdict/diagnostics/run.ts';

/** The imported design of files by their names. */
const designOf = async (files: Readonly<Record<string, string>>): Promise<Topology> =>
  (await importedDesign(Object.entries(files).map(([file, text]) => ({ file, text }))))!;

const reportedRulesOf = (design: Topology): string[] => [
  ...new Set(
    runDiagnostics(indexTopology(design)).flatMap(({ rule, isGap }) => (isGap ? [] : rule)),
  ),
];

const threeLines = (line: (n: number) => string): string => [1, 2, 3].map(line).join('\n') + '\n';
const nodeTable = (version: string, image = 'Ubuntu 24.04'): string =>
  'NAME   STATUS   ROLES           AGE   VERSION          INTERNAL-IP   EXTERNAL-IP   OS-IMAGE\n' +
  threeLines(
    (n) =>
      `m${n}     Ready    control-plane${version.includes('k3s') ? ',etcd' : ''}   10d   ${version.padEnd(17)}10.0.0.1${n}     <none>        ${image}`,
  );
const hosts = threeLines((n) => `m${n} ansible_host=10.0.0.1${n}`);
const balancers = '[haproxy]\nlb1 ansible_host=10.0.0.5\nlb2 ansible_host=10.0.0.6\n';
const kubespray = `[kube_control_plane]\n${hosts}[etcd]\n${hosts}[kube_node]\nw1 ansible_host=10.0.0.21\n`;
const keepalivedConfig = (priority: number, program: string): string => `vrrp_script check {
  script "killall -0 ${program}"
}
vrrp_instance api {
  state BACKUP
  interface eth0
  virtual_router_id 51
  priority ${priority}
  virtual_ipaddress {
    10.0.0.100
  }
  track_script {
    check
  }
}
`;
const keepalivedPair = (program: string) => ({
  'lb1/keepalived.conf': keepalivedConfig(110, program),
  'lb2/keepalived.conf': keepalivedConfig(100, program),
});
const haproxyConfig = (bind: string): string =>
  `listen api\n  bind ${bind}\n  mode tcp\n${threeLines((n) => `  server m${n} 10.0.0.1${n}:6443 check`)}`;

/**
 * Rules that may report on these files, because they need only the hosts or the keepalived config.
 */
const decided =
  /^(?:failure-domain\/|lb\/(?:outside-clients|no-keepalived|check-isolated|tcp-check)|security\/vrrp)/;

it.each([
  ['a list of nodes', { 'nodes.txt': nodeTable('v1.34.1') }],
  [
    'k3s behind keepalived',
    { 'nodes.txt': nodeTable('v1.34.1+k3s1'), ...keepalivedPair('haproxy') },
  ],
  [
    'RKE2 behind keepalived',
    { 'nodes.txt': nodeTable('v1.34.1+rke2r1'), ...keepalivedPair('haproxy') },
  ],
  [
    'Talos behind keepalived',
    { 'nodes.txt': nodeTable('v1.34.1', 'Talos (v1.11.0)'), ...keepalivedPair('haproxy') },
  ],
  ['a check of NGINX', { 'nodes.txt': nodeTable('v1.34.1'), ...keepalivedPair('nginx') }],
  [
    'an inventory of k3s',
    { hosts: `[masters]\n${hosts}${balancers}[all:vars]\nk3s_version=v1.34.1+k3s1\n` },
  ],
  [
    'Kubespray',
    { 'inventory.ini': `${kubespray}[all:vars]\nkube_service_addresses=10.233.0.0/18\n` },
  ],
])('reports no setting that no file shows: %s', async (_, files) => {
  const design = await designOf(files);
  expect(design.components.length).toBeGreaterThan(5);
  expect(reportedRulesOf(design).filter((rule) => !decided.test(rule))).toEqual([]);
  expect(isUnknown(design, 'etcd-quota')).toBe(true);
});

it('knows the quota if a file has all options of etcd', async () => {
  const design = await designOf({
    'nodes.txt': nodeTable('v1.34.1'),
    'kubeadm.yaml':
      'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\nkubernetesVersion: v1.34.1\n',
  });
  expect(reportedRulesOf(design)).toContain('etcd/quota-default');
});

it.each([
  [{ 'nodes.txt': nodeTable('v1.34.1+k3s1') }, 500],
  [{ 'inventory.ini': kubespray }, 250],
])('gives etcd the timers of its installer', async (files, heartbeatInterval) => {
  const [etcd] = (await designOf(files)).etcdClusters;
  expect(etcd).toMatchObject({ heartbeatInterval, electionTimeout: 5000 });
});

it('keeps the error that a load balancer lacks the port of RKE2’s supervisor', async () => {
  const design = await designOf({
    'nodes.txt': nodeTable('v1.34.1+rke2r1'),
    'lb1/haproxy.cfg': haproxyConfig('*:6443'),
  });
  const found = runDiagnostics(indexTopology(design)).filter(
    ({ severity }) => severity === 'error',
  );
  expect(found).toMatchObject([{ messageId: 'port-not-forwarded', data: { about: ['tcp/9345'] } }]);
});

it('lists a setting of the proxy on each node that its config does not show', async () => {
  const isOpen = async (port: string): Promise<boolean> =>
    isUnknown(await designOf({ 'haproxy.cfg': haproxyConfig(`127.0.0.1:${port}`) }), 'settings');
  expect([await isOpen('6443'), await isOpen('<unknown>')]).toEqual([false, true]);
});

it('invents no load balancer at the loopback address of the proxy on each node', async () => {
  const { endpoints } = await designOf({
    'haproxy.cfg': haproxyConfig('127.0.0.1:8443'),
    'kubeadm.yaml':
      'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\ncontrolPlaneEndpoint: 127.0.0.1:8443\n',
  });
  expect(endpoints.map(({ kind }) => kind)).toEqual(['node-proxy']);
});
