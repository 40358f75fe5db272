import { expect, it } from 'vitest';
import { topology } from '../../testing/topology-builder.ts';
import { renderMessage } from '../../design/model/message.ts';
import type { Cluster } from '../../design/model/topology.ts';
import { buildBundle } from '../../bundle/bundle.ts';
import { importConfigs } from './read-configs.ts';

async function importClusterSettings(file: string, text: string): Promise<Cluster> {
  const { result } = await importConfigs([{ file, text }]);
  if (!result.ok) throw new Error(renderMessage(result.failure.message, 'en'));
  return result.design.topology.cluster;
}

const settings = {
  imageRegistry: 'registry.example.com:5000/k8s',
  httpProxy: 'http://proxy.example.com:3128',
  noProxy: ['.example.com', '192.168.0.0/16'],
};
const { imageRegistry, ...proxy } = settings;
const flags = { auditLog: true, encryptSecrets: true, companyCa: true };
const ofKubeadm = { imageRegistry, ...flags, apiServerOptions: [], controllerManagerOptions: [] };

it.each([
  ['kubeadm', /kubeadm\/init\.yaml$/, ofKubeadm],
  ['kubespray', /all\/all\.yml$/, proxy],
  ['kubeadm', /http-proxy\.env$/, { httpProxy: proxy.httpProxy }],
] as const)(
  'reads the settings of the installation from the file for %s at %s',
  async (installer, path, found) => {
    const design = topology()
      .cluster({ ...settings, ...flags, installer })
      .stacked(3)
      .build();
    const file = buildBundle(design, { language: 'en' }).files.find((each) => path.test(each.path));
    expect(await importClusterSettings(file?.path ?? '', file?.content ?? '')).toMatchObject(found);
  },
);

it.each([
  ['kubespray', /k8s-cluster\.yml$/, 'kube_image_repo'],
  ['kubekey', /kubekey\/config\.yaml$/, 'image_repository'],
] as const)('reads the image registry of %s', async (installer, path, key) => {
  const { files } = buildBundle(topology().cluster({ installer }).stacked(3).build(), {
    language: 'en',
  });
  const file = files.find((each) => path.test(each.path));
  const lines = (file?.content ?? '').split('\n').flatMap((line) => {
    const [indent = '', rest] = line.split('kube_version:');
    return rest === undefined ? [line] : [`${indent}${key}: ${imageRegistry}`, line];
  });
  expect(await importClusterSettings(file?.path ?? '', lines.join('\n'))).toMatchObject({
    imageRegistry,
  });
});

const login = { sshUser: 'ops', sshPort: 2222 };

it.each([
  [
    'kubespray',
    /kubespray\/inventory\/hosts\.yaml$/,
    { ...login, sshJumpHost: 'CORP\\me@bastion:2200' },
  ],
  ['kubekey', /kubekey\/inventory\.yaml$/, login],
] as const)('reads the login from the inventory for %s', async (installer, path, found) => {
  const design = topology()
    .cluster({ ...login, installer, sshJumpHost: 'CORP\\me@bastion:2200' })
    .stacked(3)
    .build();
  const file = buildBundle(design, { language: 'en' }).files.find((each) => path.test(each.path));
  expect(await importClusterSettings(file?.path ?? '', file?.content ?? '')).toMatchObject(found);
});

it.each([
  [
    `ansible_user=ops ansible_port=2222 ansible_ssh_common_args='-o ProxyJump="me@bastion"'`,
    'me@bastion',
  ],
  [
    "ansible_ssh_user=ops ansible_ssh_port=2222 ansible_ssh_extra_args='-C -J bastion,b2'",
    'bastion,b2',
  ],
  [
    "ansible_user=ops ansible_port=2222 ansible_ssh_common_args='-oProxyJump=bastion -o X=y'",
    'bastion',
  ],
  ["ansible_user=ops ansible_port=2222 ansible_ssh_common_args='-o ControlMaster=auto'", undefined],
])('reads the login of Ansible: %s', async (variables, sshJumpHost) => {
  const text = `[kube_control_plane]\nn1 ansible_host=10.0.0.11\n[all:vars]\n${variables.replaceAll(/ (?=ansible)/g, '\n')}\n`;
  const cluster = await importClusterSettings('hosts.ini', text);
  expect(cluster).toMatchObject(login);
  expect(cluster.sshJumpHost).toBe(sshJumpHost);
});

it('reads no login that differs between the hosts, is usual or is no name', async () => {
  const of = (one: string, two: string): Promise<Cluster> =>
    importClusterSettings(
      'hosts.ini',
      `[kube_control_plane]\nn1 ansible_host=10.0.0.11 ${one}\nn2 ansible_host=10.0.0.12 ${two}\n`,
    );
  expect(await of('ansible_user=a', 'ansible_user=b')).not.toHaveProperty('sshUser');
  expect(await of('ansible_user=root', 'ansible_port=22')).not.toHaveProperty('sshUser');
  expect(await of('ansible_user="{{ me }}"', '')).not.toHaveProperty('sshUser');
  expect(await of("ansible_user='$(id)'", '')).not.toHaveProperty('sshUser');
});

it.each([
  ['registry.k8s.io', undefined],
  ['k8s.gcr.io', undefined],
  ['google_containers', 'docker.io/google_containers'],
  ['harbor.example.com', 'harbor.example.com'],
])('reads imageRepository %s', async (repository, registry) => {
  const text = `apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\nimageRepository: ${repository}\n`;
  const cluster = await importClusterSettings('kubeadm.yaml', text);
  expect([cluster.imageRegistry, cluster.kubeadm]).toEqual([registry, undefined]);
});

it('reads the proxy and the registry of containerd', async () => {
  const dropIn = `[Service]
Environment="HTTP_PROXY=http://me:geheim@proxy.example.com:3128"
Environment="NO_PROXY=localhost,127.0.0.1,.svc,.cluster.local,.example.com"
`;
  const cluster = await importClusterSettings('containerd.service.d/http-proxy.conf', dropIn);
  expect(cluster).toMatchObject({ httpProxy: proxy.httpProxy, noProxy: ['.example.com'] });
  const config = `version = 2
[plugins."io.containerd.grpc.v1.cri"]
  sandbox_image = "registry.example.com:5000/k8s/pause:3.10"
`;
  expect(await importClusterSettings('config.toml', config)).toMatchObject({ imageRegistry });
});

it('reads the private registry of kubekey 3', async () => {
  const text = `apiVersion: kubekey.kubesphere.io/v1alpha2
kind: Cluster
spec:
  hosts: [{ name: n1, address: 10.0.0.11 }]
  roleGroups: { master: [n1] }
  registry: { privateRegistry: harbor.example.com, namespaceOverride: "" }
`;
  expect(await importClusterSettings('kk.yaml', text)).toMatchObject({
    imageRegistry: 'harbor.example.com/kubesphere',
  });
});

it.each([
  ['harbor.example.com/k8s/pause:{{ pause }}', 'harbor.example.com/k8s'],
  ['easzlab.io.local:5000/easzlab/pause:3.10', undefined],
  ['easzlab/pause:3.10', undefined],
  ['{{ registry }}/pause:3.10', undefined],
])('reads the variables of kubeasz with the image %s', async (image, registry) => {
  const text = `SANDBOX_IMAGE: "${image}"\nENABLE_CLUSTER_AUDIT: true\nCLUSTER_NETWORK: calico\n`;
  const cluster = await importClusterSettings('config.yml', text);
  expect(cluster).toMatchObject({ auditLog: true, podNetwork: 'none' });
  expect(cluster.imageRegistry).toBe(registry);
});

it('keeps Flannel of kubeasz, whose default is Calico', async () => {
  const text =
    'ENABLE_CLUSTER_AUDIT: true\nCLUSTER_CIDR: 172.20.0.0/16\nCLUSTER_NETWORK: flannel\n';
  expect((await importClusterSettings('config.yml', text)).podNetwork).toBe('flannel');
});

it('reads the mirrors of every registry', async () => {
  const registries = ['docker.io', 'quay.io'];
  const { result } = await importConfigs(
    registries.map((name) => ({
      file: `certs.d/${name}/hosts.toml`,
      text: '[host."https://mirror.example.com"]\n',
    })),
  );
  expect(result.ok && result.design.topology.cluster.registryMirrors).toEqual(
    registries.map((name) => `${name}=https://mirror.example.com`),
  );
});
