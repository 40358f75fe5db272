import { expect, it } from 'vitest';
import { isPlainKubeadm } from '../../../design/model/control-plane/installer.ts';
import { renderMessage } from '../../../design/model/message.ts';
import { importConfigs } from '../read-configs.ts';

/** Hosts with their components. */
async function importHosts(text: string): Promise<readonly string[]> {
  const { result } = await importConfigs([{ file: 'cluster.yaml', text }]);
  if (!result.ok) throw new Error(renderMessage(result.failure.message, 'en'));
  const { topology } = result.design;
  expect(isPlainKubeadm(topology.cluster)).toBe(false);
  return topology.hosts.map(({ id, name, addresses }) => {
    const kinds = topology.components.flatMap(({ host, kind }) => (host === id ? kind : []));
    return [name, ...addresses, ...kinds.toSorted()].join(' ');
  });
}

it('reads the hosts of k0sctl', async () => {
  const text = `apiVersion: k0sctl.k0sproject.io/v1beta1
kind: Cluster
spec:
  hosts:
  - role: controller
    hostname: cp-1
    privateAddress: 10.0.0.11
    ssh: {address: 192.0.2.1}
  - {role: controller+worker, openSSH: {address: 10.0.0.12}}
  - {role: worker, ssh: {address: 10.0.0.21}}
  k0s: {version: 1.36.1+k0s.0}
`;
  expect(await importHosts(text)).toEqual([
    'cp-1 10.0.0.11 control-plane etcd',
    'master-1 10.0.0.12 control-plane etcd worker',
    'worker-1 10.0.0.21 worker',
  ]);
});

it('reads the nodes of RKE, whose etcd can run elsewhere', async () => {
  const text = `nodes:
- address: node-1.example.com
  internal_address: 10.0.0.11
  hostname_override: node-1
  role: [controlplane]
- {address: 10.0.0.12, role: [etcd]}
- {address: 10.0.0.13, role: [worker]}
kubernetes_version: v1.33.5-rancher1-1
`;
  expect(await importHosts(text)).toEqual([
    'node-1 10.0.0.11 control-plane',
    'etcd-1 10.0.0.12 etcd',
    'worker-1 10.0.0.13 worker',
  ]);
});

it('reads the nodes of talhelper with their virtual IP', async () => {
  const text = `clusterName: prod
kubernetesVersion: v1.36.1
endpoint: https://10.0.0.100:6443
nodes:
- hostname: cp-1
  ipAddress: 10.0.0.11
  controlPlane: true
  networkInterfaces: [{interface: eth0, vip: {ip: 10.0.0.100}}]
- {hostname: w-1, ipAddress: 10.0.0.21, controlPlane: false}
`;
  expect(await importHosts(text)).toEqual([
    'cp-1 10.0.0.11 control-plane etcd',
    'w-1 10.0.0.21 worker',
  ]);
  const { result } = await importConfigs([{ file: 'talconfig.yaml', text }]);
  expect(result.ok && result.design.topology.endpoints).toMatchObject([{ address: '10.0.0.100' }]);
});

it('reads the hosts of sealos', async () => {
  const text = `apiVersion: apps.sealos.io/v1beta1
kind: Cluster
spec:
  hosts:
  - {ips: ['10.0.0.11:22', 10.0.0.12], roles: [master, amd64]}
  - {ips: ['10.0.0.21:22'], roles: [node, amd64]}
  image: [labring/kubernetes:v1.33.2, labring/helm:v3.8.2]
`;
  expect(await importHosts(text)).toEqual([
    'master-1 10.0.0.11 control-plane etcd',
    'master-2 10.0.0.12 control-plane etcd',
    'worker-1 10.0.0.21 worker',
  ]);
});
