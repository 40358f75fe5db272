import { expect, it } from 'vitest';
import { importFiles } from '../../../testing/imports/imported.ts';
import { readConfig } from '../../../testing/imports/read-config.ts';
import { kubeApiserverReader } from './kube-apiserver.ts';

const apiServerManifest = (servers: string): string => `apiVersion: v1
kind: Pod
metadata:
  name: kube-apiserver
spec:
  containers:
  - command:
    - kube-apiserver
    - --advertise-address=10.0.0.11
    - --audit-log-maxage=30
    - --client-ca-file=/etc/kubernetes/pki/ca.crt
    - --etcd-servers=${servers}
    - --secure-port=6443
    - --service-cluster-ip-range=10.96.0.0/12
    image: registry.k8s.io/kube-apiserver:v1.34.2
    name: kube-apiserver
`;

it('reads a master with a local member', () => {
  const file = 'cp-1/etc/kubernetes/manifests/kube-apiserver.yaml';
  const { of } = readConfig(kubeApiserverReader, apiServerManifest('https://127.0.0.1:2379'), file);
  expect(of('machine')).toMatchObject([
    {
      at: { line: 9 },
      machine: { names: ['cp-1'], addresses: ['10.0.0.11'] },
      roles: ['control-plane'],
    },
  ]);
  expect(of('cluster')[0]?.settings).toEqual({
    kubernetesVersion: '1.34.2',
    serviceSubnets: ['10.96.0.0/12'],
    apiServerPort: 6443,
    apiServerOptions: [
      { name: 'advertise-address', value: '10.0.0.11' },
      { name: 'audit-log-maxage', value: '30' },
    ],
  });
  expect(of('etcd')).toMatchObject([{ placement: 'stacked', members: [] }]);
});

it('reads the members of an external etcd', () => {
  const { of } = readConfig(
    kubeApiserverReader,
    apiServerManifest('https://10.0.0.21:2379,https://10.0.0.22:2379'),
  );
  expect(of('etcd')).toMatchObject([
    {
      at: { line: 12 },
      placement: 'external',
      members: [{ addresses: ['10.0.0.21'] }, { addresses: ['10.0.0.22'] }],
    },
  ]);
});

it('reads the unit of a kube-apiserver that runs as a service', () => {
  const { of } = readConfig(
    kubeApiserverReader,
    `[Service]
ExecStart=/usr/local/bin/kube-apiserver \\
  --v=2  \\
  --advertise-address=10.0.0.11 \\
  --service-cluster-ip-range=10.96.0.0/12,fd00:1111::/112  \\
  --etcd-servers=https://10.0.0.11:2379,https://10.0.0.12:2379 \\
  --audit-log-maxage 30
Restart=on-failure
`,
  );
  expect(of('machine')).toMatchObject([{ machine: { addresses: ['10.0.0.11'] } }]);
  expect(of('cluster')[0]?.settings).toEqual({
    installer: 'manual',
    serviceSubnets: ['10.96.0.0/12', 'fd00:1111::/112'],
    apiServerOptions: [
      { name: 'v', value: '2' },
      { name: 'advertise-address', value: '10.0.0.11' },
      { name: 'audit-log-maxage', value: '30' },
    ],
  });
  expect(of('etcd')).toMatchObject([{ placement: 'external', members: [{}, {}] }]);
});

const manifestWith = (...flags: string[]): string =>
  apiServerManifest('https://127.0.0.1:2379').replace(
    '    image',
    `${flags.map((flag) => `    - --${flag}\n`).join('')}    image`,
  );

it.each([
  [['authorization-mode=Node,RBAC', 'enable-admission-plugins=NodeRestriction'], false],
  [['service-account-issuer=https://kubernetes.default.svc.cluster.local'], false],
  [['authorization-mode=Node,RBAC,Webhook', 'service-node-port-range=20000-40000', 'v=2'], true],
  // kubeadm replaces its own issuer with those of the design, so the design needs both.
  [
    ['https://sso.example', 'https://kubernetes.default.svc.cluster.local'].map(
      (url) => `service-account-issuer=${url}`,
    ),
    true,
  ],
])('keeps %j only if kubeadm would not write it', (flags, isKept) => {
  const [fact] = readConfig(kubeApiserverReader, manifestWith(...flags)).of('cluster');
  const kept = fact?.settings.apiServerOptions?.map(({ name, value }) => `${name}=${value}`);
  expect(kept?.slice(2)).toEqual(isKept ? flags : []);
});

it('prefers the flags of the manifests to those of kubeadm’s configuration, and keeps both', async () => {
  const design = await importFiles({
    'kubeadm.yaml':
      'apiVersion: kubeadm.k8s.io/v1beta3\nkind: ClusterConfiguration\napiServer:\n  extraArgs: {audit-log-maxage: "7", profiling: "false"}\n',
    'm1/etc/kubernetes/manifests/kube-apiserver.yaml': manifestWith('oidc-client-id=k8s'),
  });
  expect(design.topology.cluster.apiServerOptions).toEqual([
    { name: 'profiling', value: 'false' },
    { name: 'audit-log-maxage', value: '30' },
    { name: 'oidc-client-id', value: 'k8s' },
  ]);
});
