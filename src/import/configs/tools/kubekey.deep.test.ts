import { expect, it } from 'vitest';
import { readConfig } from '../../../testing/imports/read-config.ts';
import { kubekeyReader } from './kubekey.ts';

it('reads a Cluster, and no password', () => {
  const { facts, of, notes } = readConfig(
    kubekeyReader,
    `apiVersion: kubekey.kubesphere.io/v1alpha2
kind: Cluster
metadata: { name: prod }
spec:
  hosts:
    - {name: n1, address: 192.0.2.11, internalAddress: "10.0.0.11,fd00::11", user: root, password: "s3cret"}
    - {name: n2, address: 10.0.0.12, labels: {topology.kubernetes.io/zone: b}}
    - {name: n3, address: 10.0.0.13}
    - {name: spare, address: 10.0.0.99}
  roleGroups:
    etcd: ["n[1:3]"]
    master: [n1, n2]
    worker: [n3, n4]
  controlPlaneEndpoint:
    internalLoadbalancer: kube-vip
    domain: lb.example.com
    address: 10.0.0.40
    port: 6443
  kubernetes: { version: v1.33.1, clusterName: cluster.local }
  etcd: { type: kubekey, heartbeatInterval: 250 }
  network: { kubePodsCIDR: 10.233.64.0/18 }
`,
  );
  expect(of('machine')).toEqual([
    {
      kind: 'machine',
      at: { file: 'file', line: 6 },
      machine: { names: ['n1'], addresses: ['10.0.0.11', 'fd00::11', '192.0.2.11'] },
      roles: ['etcd', 'control-plane'],
    },
    expect.objectContaining({ zone: 'b', roles: ['etcd', 'control-plane'] }),
    expect.objectContaining({ roles: ['etcd', 'worker'] }),
  ]);
  expect(of('cluster')).toMatchObject([
    {
      settings: { kubernetesVersion: '1.33.1', endpoint: 'lb.example.com' },
      endpointPort: 6443,
      endpointAddress: '10.0.0.40',
    },
    { settings: { installer: 'kubekey' } },
  ]);
  const [etcd] = of('etcd');
  expect(etcd).toMatchObject({ placement: 'external', settings: { heartbeatInterval: 250 } });
  expect(etcd?.members).toHaveLength(3);
  expect(of('virtual-address')).toMatchObject([
    { by: 'kube-vip', settings: { address: '10.0.0.40' } },
  ]);
  expect(notes).toEqual([expect.stringMatching(/^13 group worker contains “n4”/)]);
  expect(JSON.stringify(facts)).not.toContain('s3cret');
});

it('reads an Inventory and a Config of kubekey 4', () => {
  const { of, notes } = readConfig(
    kubekeyReader,
    `apiVersion: kubekey.kubesphere.io/v1
kind: Inventory
spec:
  hosts:
    n1: { connector: { host: 192.0.2.11, password: x }, internal_ipv4: 10.0.0.11 }
  groups:
    k8s_cluster: { groups: [kube_control_plane, kube_worker] }
    kube_control_plane: { hosts: [n1] }
    kube_worker: { hosts: [localhost] }
---
apiVersion: kubekey.kubesphere.io/v1
kind: Config
spec:
  kubernetes:
    kube_version: v1.34.1
    control_plane_endpoint: { host: api.example.com, type: kube_vip, kube_vip: { address: 10.0.0.40 } }
  cni: { service_cidr: 10.233.0.0/18 }
  etcd: { deployment_type: internal, etcd_version: v3.5.24 }
`,
  );
  expect(of('machine')).toMatchObject([
    {
      machine: { names: ['n1'], addresses: ['10.0.0.11', '192.0.2.11'] },
      roles: ['control-plane'],
    },
  ]);
  expect(of('cluster')).toMatchObject([
    { settings: { kubernetesVersion: '1.34.1', serviceSubnets: ['10.233.0.0/18'] } },
    { settings: { installer: 'kubekey' } },
  ]);
  expect(of('etcd')).toMatchObject([{ placement: 'stacked', settings: { version: '3.5.24' } }]);
  expect(of('virtual-address')).toHaveLength(1);
  expect(notes).toEqual([]);
});
