import { describe, expect, it } from 'vitest';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import { renderMessage } from '../../../design/model/message.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { importFiles, haproxyFile, keepalivedFile } from '../../../testing/imports/imported.ts';
import { judge } from '../../../verdict/judge/judge.ts';

const verdictOf = ({ topology }: { readonly topology: Topology }): string =>
  renderMessage(judge(indexTopology(topology)).sentence, 'en');
const endpointKindsIn = ({ topology }: { readonly topology: Topology }): string[] =>
  topology.endpoints.map(({ kind }) => kind);

const rke2ServerFiles = (url: string): Record<string, string> =>
  Object.fromEntries(
    [1, 2, 3].map((n) => [
      `m${n}/etc/rancher/rke2/config.yaml`,
      `node-name: m${n}\nnode-ip: 10.0.0.1${n}\ntls-san: [${url}]\n${n > 1 ? `server: https://${url}:9345\n` : ''}`,
    ]),
  );

const nodeTable = (version: string, system = 'Ubuntu 24.04'): string =>
  [
    'NAME   STATUS   ROLES           AGE   VERSION            INTERNAL-IP   OS-IMAGE',
    ...[1, 2, 3].map(
      (n) =>
        `m${n}     Ready    control-plane   1d    ${version.padEnd(19)}10.0.0.1${n}     ${system}`,
    ),
  ].join('\n');

describe('RKE2', () => {
  it('does not depend on the server at which the others registered', async () => {
    const design = await importFiles(rke2ServerFiles('10.0.0.11'));
    expect(endpointKindsIn(design)).toEqual(['node-proxy']);
    expect(verdictOf(design)).toMatch(/^Survives the loss of any one host/);
    expect(design.unknown).not.toContain('endpoint');
  });

  it('assumes its own networks, and does not take them for facts', async () => {
    const design = await importFiles(rke2ServerFiles('10.0.0.11'));
    expect(design.topology.cluster.serviceSubnets).toEqual(['10.43.0.0/16']);
    expect(design.unknown).toContain('service-network');
  });

  const behind = (check: string, options?: string) =>
    importFiles({
      ...rke2ServerFiles('10.0.0.100'),
      'haproxy.cfg': haproxyFile({ check, ...(options && { options }) }),
      'keepalived.conf': keepalivedFile(),
    });

  it('has no master behind a check of /readyz, and misses the port of the supervisor', async () => {
    const design = await behind('option httpchk GET /readyz');
    expect(design.alarms.join()).toContain('lb/readyz-anonymous');
    expect(verdictOf(design)).not.toMatch(/^Survives/);
    expect(design.notes).toContain('does not listen on tcp/9345');
  });

  it.each([
    ['expects 401', 'option httpchk GET /readyz\n  http-check expect status 401', undefined],
    ['has a certificate', 'option httpchk GET /readyz', 'check check-ssl verify none crt /a.pem'],
  ])('accepts a check that %s', async (_, check, options) => {
    expect((await behind(check, options)).alarms.join()).not.toContain('lb/readyz-anonymous');
  });
});

describe('k0s', () => {
  const k0s = (spec: string) =>
    importFiles({
      'k0sctl.yaml': `apiVersion: k0sctl.k0sproject.io/v1beta1
spec:
  hosts:
${[1, 2, 3].map((n) => `    - {role: controller, ssh: {address: 10.0.0.1${n}}}`).join('\n')}
    - {role: worker, ssh: {address: 10.0.0.21}}
  k0s: {config: {spec: ${spec}}}
`,
    });

  it('has its VIP and the proxy on each node', async () => {
    const design = await k0s(`{network: {nodeLocalLoadBalancing: {enabled: true},
      controlPlaneLoadBalancing: {enabled: true, keepalived: {vrrpInstances: [{virtualIPs: [10.0.0.100/24]}]}}}}`);
    expect(endpointKindsIn(design)).toEqual(['kube-vip', 'node-proxy']);
    expect(verdictOf(design)).toMatch(/^Survives the loss of any one host/);
  });

  it('has only the etcd that it names', async () => {
    const design = await k0s(
      '{storage: {etcd: {externalCluster: {endpoints: ["https://10.0.0.31:2379"]}}}}',
    );
    expect(design.members).toEqual([expect.stringContaining('10.0.0.31')]);
    expect(verdictOf(design)).not.toMatch(/^Survives/);
  });

  it('draws no etcd for kine', async () => {
    const { topology } = await k0s('{storage: {type: kine}}');
    expect(topology).toMatchObject({ etcdClusters: [], checks: { datastore: 'SQL (kine)' } });
  });

  it.each(['{type: other}', '{etcd: {somewhere: else}}'])(
    'does not know where the data of %s are',
    async (storage) => {
      const design = await k0s(`{storage: ${storage}}`);
      expect(design.unknown).toContain('etcd-placement');
      expect(design.topology.checks.leftOut).toMatchObject([{ kind: 'setting' }]);
    },
  );
});

it('draws KubePrism if the endpoint is only a master', async () => {
  const file = (n: number): [string, string] => [
    `m${n}.yaml`,
    `machine:
  type: controlplane
  features: {kubePrism: {enabled: true}}
  network:
    hostname: m${n}
    interfaces: [{addresses: [10.0.0.1${n}/24]}]
cluster: {controlPlane: {endpoint: "https://10.0.0.11:6443"}}
`,
  ];
  const design = await importFiles(Object.fromEntries([1, 2, 3].map(file)));
  expect(endpointKindsIn(design)).toEqual(['node-proxy']);
  expect(design.alarms).toEqual([]);
});

it.each([
  ['k3s', nodeTable('v1.36.2+k3s1')],
  ['rke2', nodeTable('v1.36.2+rke2r1')],
  ['k0s', nodeTable('v1.36.2+k0s')],
  ['talos', nodeTable('v1.36.2', 'Talos (v1.13.0)')],
  [undefined, nodeTable('v1.36.2')],
  ['k3s', '[k3s_servers]\n10.0.0.11\n'],
  ['kubespray', '[kube_control_plane]\n10.0.0.11\n[etcd]\n10.0.0.11\n[kube_node]\n10.0.0.21\n'],
  [
    'kubespray',
    '[kube-master]\n10.0.0.11\n[kube-node]\n10.0.0.21\n[k8s-cluster:children]\nkube-master\nkube-node\n',
  ],
  [undefined, '[kube-master]\n10.0.0.11\n[kube-node]\n10.0.0.21\n'],
  ['kubeasz', '[kube_master]\n10.0.0.11\n[ex_lb]\n[all:vars]\nCLUSTER_CIDR="172.20.0.0/16"\n'],
  [undefined, '[masters]\n10.0.0.11\n[all:vars]\nkube_version=1.36.2\n'],
])('knows %s by a list of nodes or an inventory', async (installer, text) => {
  expect((await importFiles({ hosts: text })).topology.cluster.installer).toBe(installer);
});
