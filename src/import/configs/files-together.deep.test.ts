import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { kubeVipWithoutFailover } from '../../design/model/releases/installers.ts';
import { countCases } from '../../testing/generators/count-cases.ts';
import {
  haproxyFile,
  importFiles,
  keepalivedFile,
  summarizeImport,
} from '../../testing/imports/imported.ts';
import { printedVerdict } from '../../testing/verdict/printed-verdict.ts';
import { importClusters } from './read-configs.ts';

const three = [1, 2, 3];
const linePerMaster = (line: (n: number) => string): string =>
  three.map((n) => `${line(n)}\n`).join('');
const filePerMaster = (path: string, text: (n: number) => string) =>
  Object.fromEntries(three.map((n) => [`m${n}/etc/${path}`, text(n)]));
const nodes = `NAME  STATUS  ROLES               AGE  VERSION  INTERNAL-IP\n${linePerMaster((n) => `m${n}    Ready   control-plane,etcd  1d   v1.34.2  10.0.0.1${n}`)}`;
const inventory = `[kube_control_plane]\n${linePerMaster((n) => `m${n} ansible_host=10.0.0.1${n}`)}`;
const kubeadm =
  'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\ncontrolPlaneEndpoint: 10.0.0.100:6443\nnetworking:\n  podSubnet: 10.244.0.0/16\n';

it('judges the founder, each certificate and keepalived from the files of all servers', async () => {
  const starts = {
    founds: 'cluster-init: true',
    joins: 'server: https://10.0.0.11:6443',
    alone: '',
  };
  const server = fc.record({
    start: fc.constantFrom('founds', 'joins', 'joins', 'alone'),
    hasVip: fc.boolean(),
  });
  const [sound, unsound] = [countCases(2), countCases()];
  await fc.assert(
    fc.property(
      fc.constantFrom('k3s', 'rke2'),
      fc.tuple(server, server, server),
      fc.boolean(),
      async (installer, servers, runs) => {
        const { topology, alarms, unknown } = await importFiles({
          ...filePerMaster(`rancher/${installer}/config.yaml`, (n) => {
            const { start, hasVip } = servers[n - 1]!;
            return `node-ip: 10.0.0.1${n}\ntls-san: [${hasVip ? '10.0.0.100' : ''}]\n${starts[start]}\n`;
          }),
          ...filePerMaster('keepalived/keepalived.conf', (n) =>
            keepalivedFile({
              priority: `10${n}`,
              script: '"curl -ks https://127.0.0.1:6443/healthz"',
            }),
          ),
          ...(runs && { 'nodes.txt': nodes }),
        });
        const [first, second] = servers.filter(({ start }) => start !== 'joins');
        const isOne =
          first !== undefined && !second && (installer === 'rke2' || first.start === 'founds');
        if (!runs) (isOne ? sound : unsound)(servers);
        expect(alarms.includes('etcd/no-founder')).toBe(!runs && !isOne);
        expect(unknown).not.toContain('invented');
        expect(alarms).not.toContain('lb/check-not-local');
        const faults = JSON.stringify(topology.endpoints);
        expect(three.map((n) => !faults.includes(`m${n}/etc/rancher`))).toEqual(
          servers.map(({ hasVip }) => hasVip),
        );
      },
    ),
    { numRuns: 40 },
  );
});

it.each([
  ['', true],
  ['nodeLocalLoadBalancing: {enabled: true},', false],
])('asks whether the workers of k0s use its VIP, with “%s”', async (more, asks) => {
  const { topology, alarms } = await importFiles({
    'k0sctl.yaml': `apiVersion: k0sctl.k0sproject.io/v1beta1
spec:
  hosts:
${linePerMaster((n) => `  - {role: controller, ssh: {address: 10.0.0.1${n}}}`)}  - {role: worker, ssh: {address: 10.0.0.21}}
  k0s: {config: {spec: {network: {${more} controlPlaneLoadBalancing: {enabled: true, keepalived: {vrrpInstances: [{virtualIPs: [10.0.0.100/24]}]}}}}}}`,
  });
  expect(alarms.includes('unused-by-nodes')).toBe(asks);
  expect(printedVerdict(topology).includes('the workers connect through')).toBe(asks);
});

const kubeVipFiles = (mode: string, version = 'v1') => ({
  'nodes.txt': nodes,
  'kube-vip.yaml': `kind: Pod
spec:
  hostNetwork: true
  containers:
  - image: ghcr.io/kube-vip/kube-vip:${version}
    args: [manager]
    securityContext: {capabilities: {add: [NET_ADMIN]}}
    volumeMounts: [{mountPath: /etc/kubernetes/admin.conf}]
    env: [{name: cp_enable, value: "true"}, {name: address, value: 10.0.0.100}, {name: ${mode}, value: "true"}]`,
});

it('shows a VIP by BGP as a load balancer run by others', async () => {
  const { topology, endpoints } = await importFiles(kubeVipFiles('bgp_enable'));
  expect(endpoints).toEqual(['external-lb 10.0.0.100']);
  expect(printedVerdict(topology)).toMatch(/^Survives.*routers withdraw a failed master’s route/);
});

it('knows the version of kube-vip that never fails over', async () => {
  const { topology, alarms } = await importFiles(kubeVipFiles('vip_arp', kubeVipWithoutFailover));
  expect(alarms).toContain('lease-through-vip');
  expect(printedVerdict(topology)).toMatch(/^Fails if m1/);
});

const talconfig = `clusterName: lab\nendpoint: https://10.0.0.100:6443\nnodes:\n${linePerMaster((n) => `- {hostname: m${n}, ipAddress: 10.0.0.1${n}, controlPlane: true}`)}controlPlane:
  patches: ["machine: {network: {interfaces: [{vip: {ip: 10.0.0.100}}]}}"]`;
const haproxyWithExtraBackend = (last: string): string =>
  haproxyFile({ servers: [...three.map((n) => `m${n} 10.0.0.1${n}:6443`), `x ${last}:6443`] });

it.each<[string, Record<string, string>, object]>([
  [
    'an unknown mode',
    kubeVipFiles('vip_wireguard'),
    { leftOut: expect.arrayContaining(['setting vip_wireguard']) },
  ],
  [
    'the VIP as a backend',
    { 'haproxy.cfg': haproxyWithExtraBackend('10.0.0.100'), 'keepalived.conf': keepalivedFile() },
    { leftOut: ['backend 10.0.0.100'] },
  ],
  [
    'the bootstrap server of OpenShift',
    { 'haproxy.cfg': haproxyWithExtraBackend('10.0.0.9').replace(' x ', ' bootstrap ') },
    { leftOut: ['backend 10.0.0.9'] },
  ],
  [
    'a pod as a backend',
    { 'haproxy.cfg': haproxyWithExtraBackend('10.244.1.5'), kubeadm },
    { leftOut: ['backend 10.244.1.5'] },
  ],
  [
    'a backend in HTTP mode',
    { 'haproxy.cfg': haproxyFile({ check: 'mode http' }) },
    { alarms: expect.arrayContaining(['lb/l7-mode']) },
  ],
  [
    'RKE',
    {
      'cluster.yml': `nodes:\n${linePerMaster((n) => `- {address: 10.0.0.1${n}, role: [controlplane, etcd]}`)}`,
    },
    { endpoints: ['node-proxy'], leftOut: [] },
  ],
  [
    'sealos',
    {
      Clusterfile:
        'apiVersion: apps.sealos.io/v1beta1\nspec:\n  env: [defaultVIP=10.103.97.2]\n  hosts: [{roles: [master], ips: [10.0.0.11, 10.0.0.12, 10.0.0.13]}]',
    },
    { endpoints: ['node-proxy'], leftOut: [] },
  ],
  [
    'a VIP in a patch, beside an application',
    { talconfig, 'app.yaml': 'kind: ConfigMap\ndata:\n  Wi-Fi Controller: 10.0.0.1' },
    {
      endpoints: ['kube-vip 10.0.0.100'],
      leftOut: ['unjudged controlPlane.patches'],
      topology: { metadata: { name: 'lab' } },
    },
  ],
  [
    'one variable in another',
    {
      inventory,
      'all.yml':
        'kube_vip_enabled: true\nkube_vip_address: 10.0.0.100\nloadbalancer_apiserver:\n  address: "{{ kube_vip_address }}"',
    },
    { leftOut: [], topology: { cluster: { endpoint: '10.0.0.100' } } },
  ],
  [
    'variables of all hosts',
    {
      'hosts.yml':
        'all:\n  vars: {loadbalancer_apiserver: {address: 10.0.0.100}}\nmasters:\n  hosts: {m1: {}, m2: {}, m3: {}}',
    },
    { topology: { cluster: { endpoint: '10.0.0.100' } } },
  ],
  [
    'short and full names',
    {
      inventory: `[masters]\n${linePerMaster((n) => `m${n}.lab.example`)}`,
      'haproxy.cfg': haproxyFile(),
    },
    { leftOut: [], masters: three.map((n) => `m${n} 10.0.0.1${n}`) },
  ],
  ['servers and agents', { inventory: '[servers]\nm[1:3]\n[agents]\nw1' }, { workers: ['w1'] }],
  [
    'a task against the groups',
    {
      'hosts.ini': `${inventory}[rke2_agents]\nw1`,
      'site.yml': '- hosts: all\n  tasks:\n  - service: {name: rke2-server, state: started}',
    },
    { workers: ['w1'], leftOut: ['followed hosts.ini:1', 'task w1'] },
  ],
])('reads %s', async (_what, files, expected) => {
  const found = await importFiles(files);
  expect(found.masters).toHaveLength(3);
  expect(found).toMatchObject(expected);
});

it('lets no variable of a template into a design', async () => {
  const { topology, leftOut } = await importFiles({
    'hosts.csv': 'name,role,ip,zone\nm1,master,10.0.0.1,{{ site }}',
  });
  expect(JSON.stringify(topology)).not.toContain('{{');
  expect(leftOut).not.toEqual([]);
});

it.each([
  [true, 1],
  [false, 2],
])(
  'reads a page beside an inventory only if it is named: in a folder %s',
  async (isInFolder, count) => {
    const files = {
      'prod/hosts.ini': inventory,
      'prod/keepalived.conf': keepalivedFile({ script: '/etc/keepalived/check.sh' }),
      'prod/check.sh': '#!/bin/sh\npidof haproxy || exit 1\n',
      'upgrade.md': `\`\`\`\n${nodes.replaceAll('\nm', '\nx').replaceAll('10.0.', '10.9.')}\`\`\``,
    };
    const found = await importClusters(
      Object.entries(files).map(([file, text]) => ({ file, text, isInFolder })),
    );
    expect(found).toHaveLength(count);
    expect(summarizeImport(found[0]).alarms).not.toContain('check-unknown');
  },
);
