import { expect, it } from 'vitest';
import { problemTexts } from '../../testing/verdict/problem-texts.ts';
import { topology } from '../../testing/topology-builder.ts';
import { readDocument } from '../../design/persistence/read-document.ts';
import { renderMessage } from '../../design/model/message.ts';
import type { Cluster, Topology } from '../../design/model/topology.ts';
import { buildBundle } from '../bundle.ts';

const registry = 'registry.example.com:5000/k8s';

const designWith = (cluster: Partial<Cluster>): Topology =>
  topology().cluster(cluster).stacked(3).workers(1).kubeVip('10.0.0.100').build();

function bundleOf(document: Topology) {
  const { files, notes } = buildBundle(document, { language: 'en' });
  return {
    notes: [...notes.map((note) => renderMessage(note.message, 'en')), ...problemTexts(document)],
    file: (path: string): string => files.find((file) => file.path.endsWith(path))?.content ?? '',
  };
}

it('names the image registry in every file that pulls images', () => {
  const { file, notes } = bundleOf(designWith({ imageRegistry: registry }));
  expect(file('kubeadm/init.yaml')).toContain(`\nimageRepository: ${registry}\n`);
  expect(file('kubeadm/kube-vip.yaml')).toMatch(
    /image: registry\.example\.com:5000\/k8s\/kube-vip:v/,
  );
  expect(file('worker-1/install.sh')).toContain(`pause=${registry}/pause:`);
  expect(file('worker-1/etc/containerd/config.toml')).toContain(`= "${registry}/pause:`);
  expect(file('checks/downloads.sh')).toContain(
    'reach_registry https://registry.example.com:5000/v2/ ',
  );
  expect(file('what-to-mirror.md')).toContain(`"docker://${registry}/\${image##*/}"`);
  expect(file('flannel.sh')).toContain(`s#image: .*/#image: ${registry}/#`);
  expect(notes.join()).not.toContain('registry');
});

it('gives Kubespray and KubeKey no registry, whose setting would apply to only some images', () => {
  const filesFor = (installer: 'kubespray' | 'kubekey') =>
    bundleOf(designWith({ installer, imageRegistry: registry })).file;
  expect(filesFor('kubespray')('k8s-cluster.yml')).toMatch(/kube_version/);
  expect(filesFor('kubespray')('k8s-cluster.yml')).not.toContain(registry);
  // KubeKey needs a registry for the image of etcd.
  expect(filesFor('kubekey')('kubekey/config.yaml').split(registry)).toHaveLength(2);
});

it('pulls other images from their own registries if a mirror has only those of Kubernetes', () => {
  const mirror = 'registry.aliyuncs.com/google_containers';
  const { file } = bundleOf(designWith({ imageRegistry: mirror }));
  expect(file('kubeadm/init.yaml')).toContain(`\nimageRepository: ${mirror}\n`);
  expect(file('kubeadm/kube-vip.yaml')).toContain('image: ghcr.io/kube-vip/kube-vip:v');
  expect(file('what-to-mirror.md')).not.toContain('skopeo');
});

it('writes the same files as before without a registry, or with the usual one', () => {
  const [none, usual] = [{}, { imageRegistry: 'registry.k8s.io' }].map((cluster) =>
    bundleOf(designWith(cluster)),
  );
  for (const path of ['kubeadm/init.yaml', 'worker-1/install.sh', 'checks/hosts.sh']) {
    const lines = [none, usual].map((each) => each?.file(path).split('\n').slice(3));
    expect(lines[0]).toEqual(lines[1]);
    expect(lines[0]?.join('\n')).not.toMatch(/imageRepository|registry=|reach\(/);
  }
});

it('gives containerd and installations the proxy, but no traffic inside the cluster', () => {
  const document = designWith({
    httpProxy: 'proxy.example.com:3128/',
    noProxy: ['*.example.com', '192.168.1.5/16', 'a"; reboot #'],
  });
  document.network.hostSubnets = [{ cidr: '10.0.0.0/25', stretched: false }];
  const { file, notes } = bundleOf(document);
  const exceptions =
    'localhost,127.0.0.0/8,::1,10.0.0.0/25,10.244.0.0/16,10.96.0.0/16,api.example.internal,.svc,.cluster.local,.example.com,192.168.0.0/16';
  expect(file('worker-1/etc/http-proxy.env')).toContain(`
http_proxy=http://proxy.example.com:3128
https_proxy=http://proxy.example.com:3128
no_proxy=${exceptions}
`);
  expect(file('containerd.service.d/http-proxy.conf')).toContain(
    '\nEnvironmentFile=/etc/http-proxy.env\n',
  );
  for (const path of ['tools/packages.sh', 'checks/downloads.sh']) {
    expect(file(path)).toContain(`\nexport no_proxy=${exceptions}\n`);
  }
  expect(file('master-1/install-functions.sh')).toContain('then . ./etc/http-proxy.env; fi\n');
  expect(file('checks/downloads.sh')).toContain('reach_registry https://registry.k8s.io/v2/ ');
  expect(file('RUNBOOK.md')).toContain('. /etc/http-proxy.env && set +a && sh -s install ');
  expect(file('RUNBOOK.md')).toMatch(/flannel.sh \| \.\/on master-1/);
  const kubespray = bundleOf({
    ...document,
    cluster: { ...document.cluster, installer: 'kubespray' },
  });
  expect(kubespray.file('all/all.yml')).toContain(
    'additional_no_proxy: .example.com,192.168.0.0/16\n',
  );
  expect(notes).toContainEqual(expect.stringContaining('skipped: a"; reboot #'));
});

it.each([
  ['https://mirror.example.com/kubernetes/', 'kubernetes/core:/stable:/v1.34/'],
  ['https://mirror.example.com/k8s/core/stable', 'k8s/core/stable/v1.34/'],
])('installs packages from %s', (packageSource, folder) => {
  const { file, notes } = bundleOf(designWith({ packageSource }));
  const script = file('tools/packages.sh');
  expect(script).toContain(`\nkubernetes=https://mirror.example.com/${folder}\n`);
  expect(script).not.toContain('docker.com');
  expect(file('checks/downloads.sh')).toContain(
    `reach_packages https://mirror.example.com/${folder} `,
  );
  expect(notes.join()).not.toContain('package source');
});

it.each(['mirror', 'https://me:geheim@mirror.example.com', 'https://a.example.com/$(reboot)'])(
  'installs packages from the public source instead of %s',
  (packageSource) => {
    const { file, notes } = bundleOf(designWith({ packageSource }));
    expect(file('tools/packages.sh')).toContain('\nkubernetes=https://pkgs.k8s.io/core:');
    expect(notes).toContainEqual(expect.stringContaining('package source'));
  },
);

it('turns on the audit log with a policy, but not in place of the user’s flags', () => {
  const { file } = bundleOf(designWith({ auditLog: true }));
  const init = file('kubeadm/init.yaml');
  expect(init).toContain('value: /etc/kubernetes/audit-policy.yaml');
  expect(init).toContain('mountPath: /etc/kubernetes/audit-policy.yaml');
  expect(init).toContain('mountPath: /var/log/kubernetes/audit\n');
  expect(file('master-2/etc/kubernetes/audit-policy.yaml')).toContain('level: Metadata');
  expect(file('worker-1/etc/kubernetes/audit-policy.yaml')).toBe('');
  const own = [{ name: 'audit-policy-file', value: '/etc/own.yaml' }];
  const other = bundleOf(designWith({ auditLog: true, apiServerOptions: own }));
  expect(other.file('kubeadm/init.yaml')).not.toContain('audit-policy.yaml');
  expect(other.file('kubeadm/init.yaml')).toContain('audit-log-maxage');
  expect(other.file('etc/kubernetes/audit-policy.yaml')).toBe('');
});

it('lets the company sign the authorities before kubeadm looks for them', () => {
  const runbook = bundleOf(designWith({ companyCa: true })).file('RUNBOOK.md');
  const placed = 'kubernetes:ca front-proxy:front-proxy-ca etcd:etcd/ca; do ca=${pair%%:*}; to=';
  // The CA files are copied again before each attempt, because `kubeadm reset` deletes them.
  expect(runbook.split('kubeadm init --config')[0]?.split(placed)).toHaveLength(3);
  expect(runbook).toContain('kubeadm does not renew the CAs');
  expect(bundleOf(designWith({})).file('RUNBOOK.md')).not.toContain('kubernetes-ca');
});

it.each([true, false])('asks for a policy only if the bundle has none: %s', (auditLog) => {
  const apiServerOptions = [
    { name: 'audit-policy-file', value: '/etc/kubernetes/audit-policy.yaml' },
  ];
  const { notes } = bundleOf(designWith({ auditLog, apiServerOptions }));
  expect(notes.join().includes('does not create')).toBe(!auditLog);
});

it('encrypts Secrets with a key that only the masters have', () => {
  const { file } = bundleOf(designWith({ encryptSecrets: true }));
  expect(file('kubeadm/init.yaml')).toContain('value: /etc/kubernetes/pki/encryption.yaml');
  // No extra mount is needed, because kubeadm mounts `/etc/kubernetes/pki` itself.
  expect(file('kubeadm/init.yaml')).not.toContain('mountPath: /etc/kubernetes/pki');
  expect(file('master-2/etc/kubernetes/kubeadm/join-values.sh')).toContain('encryption=%s');
  expect(file('master-2/etc/kubernetes/kubeadm/join.sh')).toContain('base64 -d >/etc/kubernetes');
  expect(file('worker-1/etc/kubernetes/kubeadm/join.sh')).not.toContain('encryption');
  const runbook = file('RUNBOOK.md');
  const makesKey = runbook.indexOf('encryption.sh encrypt');
  expect(makesKey).toBeGreaterThan(0);
  expect(makesKey).toBeLessThan(runbook.indexOf('kubeadm/init.sh'));
  expect(runbook).toContain('## Change the key for Secrets');
  expect(bundleOf(designWith({})).file('RUNBOOK.md')).not.toContain('encryption.sh');
});

it.each([
  [
    'https://mirror.example.com/a.yaml?raw=1',
    "curl -fsSL 'https://mirror.example.com/a.yaml?raw=1' | ./on",
  ],
  ['../calico $(reboot).yaml', "cat <'../calico $(reboot).yaml' | ./on"],
  ['Cilium', '<pod-network/cilium-values.yaml'],
  ['calico', '<pod-network/calico-values.yaml'],
  ['weave', 'Quorate does not install a network plugin for this design.'],
  ['none', 'Quorate does not install a network plugin for this design.'],
])('installs the pod network from %s', (podNetwork, line) => {
  const runbook = bundleOf(designWith({ podNetwork, imageRegistry: registry })).file('RUNBOOK.md');
  expect(runbook).toContain(line);
  expect(runbook).not.toContain('flannel');
});

it('never writes the password of a proxy', () => {
  const { file, notes } = bundleOf(designWith({ httpProxy: 'http://me:geheim@proxy.example.com' }));
  expect(file('etc/http-proxy.env')).toBe('');
  expect(notes).toContainEqual(expect.stringContaining('without a password'));
  expect(notes.join() + file('topology.json')).not.toContain('geheim');
});

it.each([
  ['kubespray', 'Kubespray files ignore these design settings: Network plugin, Image registry.'],
  [
    'kubekey',
    'KubeKey files ignore these design settings: Network plugin, Image registry, SSH jump host.',
  ],
] as const)('lists the settings that %s does not get', (installer, sentence) => {
  const { file } = bundleOf(
    designWith({
      installer,
      imageRegistry: registry,
      sshUser: 'ops',
      sshJumpHost: 'jump',
      podNetwork: 'none',
    }),
  );
  expect(file('tools/README.md')).toContain(sentence);
});

it('says that a registry is not valid', () => {
  const { file, notes } = bundleOf(designWith({ imageRegistry: 'harbor"; reboot #' }));
  expect(file('kubeadm/init.yaml')).not.toContain('reboot');
  expect(notes).toContainEqual(expect.stringContaining('The image registry must be in the format'));
});

it('reads a folder of Docker Hub in an older design as kubeadm does', () => {
  const old = designWith({ kubeadm: { ClusterConfiguration: { imageRepository: 'mirror' } } });
  const read = readDocument(JSON.stringify({ ...old, apiVersion: 'quorate/v1' }), 'old.json');
  expect(read.ok && read.topology.cluster).toMatchObject({ imageRegistry: 'docker.io/mirror' });
});

it('reads the registry of older designs, which is among the kept fields', () => {
  const old = designWith({ kubeadm: { ClusterConfiguration: { imageRepository: registry } } });
  const read = readDocument(JSON.stringify({ ...old, apiVersion: 'quorate/v1' }), 'old.json');
  expect(read.ok && read.topology.cluster).toMatchObject({ imageRegistry: registry });
  expect(read.ok && read.topology.cluster).not.toHaveProperty('kubeadm');
});
