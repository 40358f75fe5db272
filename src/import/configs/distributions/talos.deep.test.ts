import { expect, it } from 'vitest';
import { haproxyFile, importFiles, keepalivedFile } from '../../../testing/imports/imported.ts';

const talosConfig = (type: string, network = '{}'): string => `version: v1alpha1
machine:
  type: ${type}
  token: hunter2
  kubelet: { image: ghcr.io/siderolabs/kubelet:v1.35.1 }
  network: ${network}
cluster:
  clusterName: prod
  controlPlane: { endpoint: 'https://10.0.0.100:6443' }
  network: { podSubnets: [10.244.0.0/16], serviceSubnets: [10.96.0.0/12] }
`;
const masterConfig = (n: number): string =>
  talosConfig(
    'controlplane',
    `{ hostname: cp-${n}, interfaces: [{ addresses: [10.0.0.1${n}/24], vip: { ip: 10.0.0.100 } }] }`,
  );

it('reads the hosts of a folder, without the files that they were made from', async () => {
  const design = await importFiles({
    'controlplane.yaml': talosConfig('controlplane'),
    'worker.yaml': talosConfig('worker'),
    'a.yaml': masterConfig(1),
    'b.yaml': masterConfig(2),
    'c.yaml': masterConfig(3),
    'd.yaml': talosConfig('worker', '{ hostname: w-1 }'),
  });
  expect(design).toMatchObject({
    masters: ['cp-1 10.0.0.11', 'cp-2 10.0.0.12', 'cp-3 10.0.0.13'],
    workers: ['w-1'],
    endpoints: ['kube-vip 10.0.0.100'],
    alarms: [],
  });
  expect(design.topology.cluster).toMatchObject({
    clusterName: 'prod',
    kubernetesVersion: '1.35.1',
  });
  expect(design.topology.cluster.installer).toBe('talos');
  expect(JSON.stringify(design)).not.toContain('hunter2');
});

it.each([
  ['the whole configuration', masterConfig(1)],
  [
    'documents of their own kinds',
    `${talosConfig('controlplane')}---
kind: HostnameConfig
hostname: cp-1
---
kind: LinkConfig
addresses: [{ address: 10.0.0.11/24 }]
---
kind: Layer2VIPConfig
name: 10.0.0.100
`,
  ],
  [
    'a patch',
    'machine:\n  network:\n    hostname: cp-1\n    interfaces: [{ addresses: [10.0.0.11/24], vip: { ip: 10.0.0.100 } }]\n',
  ],
  [
    'a JSON patch',
    `- op: add
  path: /machine/network
  value: { hostname: cp-1, interfaces: [{ addresses: [10.0.0.11/24] }] }
- op: add
  path: /machine/network/interfaces/0/vip
  value: { ip: 10.0.0.100 }
`,
  ],
])('takes %s for one master of several', async (_, text) => {
  const design = await importFiles({ file: text });
  expect(design).toMatchObject({
    masters: ['cp-1 10.0.0.11'],
    endpoints: ['kube-vip 10.0.0.100'],
    alarms: [],
  });
  expect(design.unknown).toContain('masters');
});

it('takes an endpoint without a port as 443, where a load balancer on 6443 does not listen', async () => {
  const alarms = async (port: string) => {
    const file = talosConfig('controlplane').replace(':6443', port);
    return (
      await importFiles({
        'a.yaml': file,
        'haproxy.cfg': haproxyFile(),
        'keepalived.conf': keepalivedFile(),
      })
    ).alarms;
  };
  expect(await alarms(':6443')).not.toContain('control-plane/endpoint-port');
  expect(await alarms('')).toContain('control-plane/endpoint-port');
});

it.each([
  ['bond0', 'vip: { ip: 10.0.0.100 }'],
  ['bond0.20', 'vlans: [{ vlanId: 20, vip: { ip: 10.0.0.100 } }]'],
])('keeps the interface %s of the VIP', async (name, vip) => {
  const network = `{ hostname: cp-1, interfaces: [{ interface: bond0, ${vip} }] }`;
  const { topology } = await importFiles({ 'a.yaml': talosConfig('controlplane', network) });
  expect(topology.hosts.map((host) => host.interface)).toEqual([name]);
});
