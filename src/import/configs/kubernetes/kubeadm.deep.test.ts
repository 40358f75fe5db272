import { describe, expect, it } from 'vitest';
import { readConfig } from '../../../testing/imports/read-config.ts';
import { kubeadmReader } from './kubeadm.ts';

const init = `apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
bootstrapTokens:
  - token: k3x9ab.0123456789abcdef
certificateKey: 31da1221d1ed5a68f583fa79657389470489bb11cce86a8721e99c7c3c3e9612
localAPIEndpoint:
  advertiseAddress: 10.0.0.11
  bindPort: 6443
nodeRegistration:
  name: cp-1
  kubeletExtraArgs:
    - name: node-ip
      value: 10.0.0.11,fd00::11
  taints: []
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
clusterName: prod
kubernetesVersion: v1.34.2
controlPlaneEndpoint: api.example.com:8443
networking:
  podSubnet: 10.244.0.0/16,fd01::/56
featureGates:
  ControlPlaneKubeletLocalMode: true
apiServer:
  extraArgs:
    - name: audit-log-maxage
      value: "30"
    - name: secure-port
      value: "6444"
`;

const clusterConfig = (rest: string, version = 'v1beta3'): string =>
  `apiVersion: kubeadm.k8s.io/${version}\nkind: ClusterConfiguration\n${rest}`;

describe('kubeadm', () => {
  it('reads the first master and the cluster, but no secrets', () => {
    const { facts, notes, of } = readConfig(kubeadmReader, init);
    expect(of('machine')).toEqual([
      {
        kind: 'machine',
        at: { file: 'file', line: 1 },
        machine: { names: ['cp-1'], addresses: ['10.0.0.11', 'fd00::11'] },
        roles: ['control-plane', 'worker'],
        isOnlyOwn: true,
      },
    ]);
    expect(of('etcd')).toMatchObject([{ members: [], placement: 'stacked' }]);
    expect(of('cluster').at(-1)).toMatchObject({
      at: { line: 16 },
      endpointPort: 8443,
      settings: {
        clusterName: 'prod',
        kubernetesVersion: '1.34.2',
        endpoint: 'api.example.com',
        apiServerPort: 6444,
        podSubnets: ['10.244.0.0/16', 'fd01::/56'],
        serviceSubnets: ['10.96.0.0/12'],
        featureGates: { ControlPlaneKubeletLocalMode: true },
        apiServerOptions: [{ name: 'audit-log-maxage', value: '30' }],
      },
    });
    expect(notes).toEqual([
      '1 secrets were not imported: bootstrapTokens[0].token, certificateKey.',
    ]);
    expect(JSON.stringify(facts)).not.toMatch(/0123456789abcdef|31da1221/);
  });

  it('adds no worker to a master, unless the list of taints is empty', () => {
    const { of, notes } = readConfig(
      kubeadmReader,
      init.replace('taints: []', 'taints: null').replaceAll('10.0.0.11', '1.2.3.4'),
    );
    expect(of('machine')).toMatchObject([{ roles: ['control-plane'] }]);
    expect(notes).toContainEqual(
      expect.stringMatching(/^7 the address 1.2.3.4 is kubeadm’s placeholder/),
    );
  });

  it('distinguishes joining masters from workers', () => {
    const join = `apiVersion: kubeadm.k8s.io/v1beta4
kind: JoinConfiguration
discovery: { bootstrapToken: { apiServerEndpoint: "[fd00::1]:6443", token: k3x9ab.0123456789abcdef } }
nodeRegistration: { name: NAME }
`;
    const master = `${join}controlPlane: { localAPIEndpoint: { advertiseAddress: 10.0.0.12 } }\n`;
    expect(readConfig(kubeadmReader, master).of('machine')).toMatchObject([
      { machine: { addresses: ['10.0.0.12'] }, roles: ['control-plane'] },
    ]);
    const worker = readConfig(kubeadmReader, join);
    expect(worker.of('machine')).toMatchObject([
      { machine: { names: ['NAME'] }, roles: ['worker'] },
    ]);
    expect(worker.of('cluster')).toMatchObject([
      { settings: { endpoint: 'fd00::1' }, endpointPort: 6443 },
    ]);
  });

  it('reads the endpoints of an external etcd, and that it has no TLS', () => {
    const { of } = readConfig(
      kubeadmReader,
      clusterConfig(`etcd:
  external:
    endpoints:
      - http://10.0.0.21:2379
      - http://etcd-2.example.com:2379
`),
    );
    expect(of('etcd')).toEqual([
      {
        kind: 'etcd',
        at: { file: 'file', line: 5 },
        placement: 'external',
        isUsedByAll: true,
        members: [
          { names: [], addresses: ['10.0.0.21'] },
          { names: ['etcd-2.example.com'], addresses: [] },
        ],
        settings: { options: [{ name: 'listen-client-urls', value: 'http://0.0.0.0:2379' }] },
      },
    ]);
  });

  it('reports what kubeadm refuses or what is contradictory', () => {
    const map = 'controllerManager:\n  extraArgs:\n    cluster-cidr: 10.0.0.0/16\n';
    const list = 'scheduler:\n  extraArgs:\n    - name: v\n      value: "2"\n';
    const rest = `networking: { podSubnet: 10.244.0.0/24 }\n${map}`;
    const { notes, of } = readConfig(
      kubeadmReader,
      clusterConfig(`${rest}apiServer: { timeoutForControlPlane: 4m0s }\n`, 'v1beta4'),
    );
    expect(notes).toEqual([
      expect.stringMatching(/^1 .*no controlPlaneEndpoint/),
      expect.stringMatching(/^3 .*room for only one node/),
      expect.stringMatching(/^5 .*controllerManager.extraArgs to be a list/),
      expect.stringMatching(/^6 .*10.244.0.0\/24.*cluster-cidr 10.0.0.0\/16/),
      expect.stringMatching(/^7 .*timeoutForControlPlane/),
    ]);
    expect(of('cluster')[0]?.settings.podSubnets).toEqual(['10.0.0.0/16']);
    const older = readConfig(kubeadmReader, clusterConfig(`kubernetesVersion: stable\n${list}`));
    expect(older.notes).toEqual([
      expect.stringMatching(/^1 .*no controlPlaneEndpoint/),
      expect.stringMatching(/^3 .*“stable” is not a version number/),
      expect.stringMatching(/^5 .*scheduler.extraArgs to be a mapping/),
    ]);
    const ancient = clusterConfig('', 'v1alpha2').replace('Cluster', 'Master');
    expect(readConfig(kubeadmReader, ancient).notes).toEqual([
      expect.stringMatching(/^1 current kubeadm versions no longer read kubeadm.k8s.io\/v1alpha2/),
    ]);
  });

  it('reads masters from the certificate only if each has an address', () => {
    const sans = (...names: string[]): string =>
      clusterConfig(
        `controlPlaneEndpoint: 10.0.0.9:8443\napiServer:\n  certSANs: [${names.join(', ')}]\n`,
      );
    const paired = readConfig(
      kubeadmReader,
      sans('vip', '10.0.0.9', 'cp1', '10.0.0.1', 'cp2', '10.0.0.2', '127.0.0.1'),
    );
    expect(paired.of('machine').map(({ machine }) => machine)).toEqual([
      { names: ['cp1'], addresses: ['10.0.0.1'] },
      { names: ['cp2'], addresses: ['10.0.0.2'] },
    ]);
    const spare = readConfig(kubeadmReader, sans('cp1', 'cp2', '10.0.0.1', '10.0.0.2', '10.0.0.3'));
    expect(spare.of('machine')).toEqual([]);
    expect(spare.of('cluster')).toContainEqual(
      expect.objectContaining({ certified: ['cp1', 'cp2'] }),
    );
  });

  it('refuses a template', () => {
    const template = clusterConfig('controlPlaneEndpoint: {{ vip }}:6443\n');
    expect(() => readConfig(kubeadmReader, template)).toThrow(
      /^3 This file is an unrendered template, with {{ vip }}/,
    );
  });

  it('reads the ConfigMap of a running cluster, with its line numbers', () => {
    const { of, notes } = readConfig(
      kubeadmReader,
      `apiVersion: v1
data:
  ClusterConfiguration: |
    apiVersion: kubeadm.k8s.io/v1beta4
    controlPlaneEndpoint: api.example.com
    kind: ClusterConfiguration
    kubernetesVersion: latest
  ClusterStatus: |
    apiVersion: kubeadm.k8s.io/v1beta2
    kind: ClusterStatus
    apiEndpoints:
      cp-1: { advertiseAddress: 10.0.0.11, bindPort: 6443 }
kind: ConfigMap
metadata:
  name: kubeadm-config
`,
    );
    expect(of('cluster')[0]?.settings.endpoint).toBe('api.example.com');
    expect(of('machine')).toMatchObject([
      { at: { line: 12 }, machine: { names: ['cp-1'], addresses: ['10.0.0.11'] } },
    ]);
    expect(notes).toEqual([expect.stringMatching(/^7 .*latest/)]);
  });

  it("reads a config written by a script, with the script's variables", () => {
    const { of } = readConfig(
      kubeadmReader,
      `#!/bin/bash
export HOST0=10.0.0.21 # first
HOSTS=(\${HOST0} 10.0.0.22)
NAMES=("infra0" "infra1")
for i in "\${!HOSTS[@]}"; do
cat << EOF > /tmp/\${HOSTS[$i]}/kubeadmcfg.yaml
apiVersion: "kubeadm.k8s.io/v1beta3"
kind: ClusterConfiguration
etcd:
  local:
    extraArgs:
      initial-cluster: \${NAMES[0]}=https://\${HOSTS[0]}:2380,\${NAMES[1]}=https://\${HOSTS[1]}:2380
      name: \${NAME}
EOF
done
`,
    );
    expect(of('etcd')).toMatchObject([
      {
        at: { line: 12 },
        members: [
          { names: ['infra0'], addresses: ['10.0.0.21'] },
          { names: ['infra1'], addresses: ['10.0.0.22'] },
        ],
      },
    ]);
    expect(of('cluster')).toEqual([]);
  });

  it('reads the members listed for a master', () => {
    const { of } = readConfig(
      kubeadmReader,
      clusterConfig(`controlPlaneEndpoint: api.example.com:6443
etcd:
  local:
    extraArgs: { initial-cluster: "cp1=https://10.0.0.1:2380,cp2=https://10.0.0.2:2380" }
`),
    );
    expect(of('etcd')).toMatchObject([{ placement: 'stacked', members: [{}, {}] }]);
    expect(of('cluster')).toMatchObject([{ settings: { endpoint: 'api.example.com' } }]);
  });
});
