import { describe, expect, it } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { buildBundle } from '../../../bundle/bundle.ts';
import { renderMessage } from '../../../design/model/message.ts';
import { parseTopology } from '../../../design/model/parsing/parse-topology.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { importConfigs } from '../read-configs.ts';

const master = `
apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
localAPIEndpoint: { advertiseAddress: 10.0.0.11 }
nodeRegistration:
  name: cp-1
  criSocket: unix:///run/crio/crio.sock
  imagePullSerial: false
  ignorePreflightErrors: [NumCPU]
  kubeletExtraArgs:
    - { name: node-ip, value: 10.0.0.11 }
    - { name: node-labels, value: a=b }
  taints:
    - { key: node-role.kubernetes.io/control-plane, effect: NoSchedule }
    - { key: dedicated, value: infra, effect: NoExecute }
patches: { directory: /etc/kubernetes/patches }
skipPhases: [addon/kube-proxy]
timeouts: { kubernetesAPICall: 2m0s }
`;
const cluster = `
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: v1.34.3
controlPlaneEndpoint: api.example.com:6443
networking: { podSubnet: 10.244.0.0/16, serviceSubnet: 10.96.0.0/16 }
imageRepository: registry.example.com/k8s
encryptionAlgorithm: ECDSA-P256
apiServer:
  certSANs: [old-name.example.com, '*.k8s.example.com', FD00::5, 10.0.0.11]
  extraArgs:
    - { name: audit-policy-file, value: /etc/kubernetes/audit/policy.yaml }
    - { name: tls-cipher-suites, value: '' }
    - { name: tls-sni-cert-key, value: ${'x'.repeat(900)} }
  extraVolumes:
    - { name: audit, hostPath: /srv/audit, mountPath: /etc/kubernetes/audit, readOnly: true }
  extraEnvs: [{ name: NO_PROXY, value: 10.0.0.0/8 }]
dns: { imageRepository: registry.example.com/coredns, imageTag: v1.11.1 }
proxy: { disabled: true }
etcd: { local: { dataDir: /data/etcd, serverCertSANs: [etcd.example.com] } }
`;
const components = `
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
maxPods: 200
serverTLSBootstrap: yes
enforceNodeAllocatable: []
evictionHard: { memory.available: 500Mi }
---
apiVersion: kubeproxy.config.k8s.io/v1alpha1
kind: KubeProxyConfiguration
mode: ipvs
ipvs: { strictARP: true }
`;

async function importKubeadmFiles(
  ...texts: readonly string[]
): Promise<{ topology: Topology; notes: string[] }> {
  const given = texts.map((text, at) => ({ file: `cp-${at + 1}/kubeadm.yaml`, text }));
  const { result } = await importConfigs(given);
  if (!result.ok) throw new Error(renderMessage(result.failure.message, 'en'));
  // Round-trips the design through JSON, as saving it does.
  const read = parseTopology(JSON.parse(JSON.stringify(result.design.topology)));
  if (!read.ok) throw new Error('the design does not open again');
  const notes = result.design.notes.map((note) => renderMessage(note, 'en'));
  return { topology: read.topology, notes };
}

type Document = Readonly<Record<string, unknown>>;

function documentsIn(text: string): Document[] {
  return parseAllDocuments(text, { version: '1.1' }).map((each) => each.toJS() as Document);
}

function exportedDocuments(
  topology: Topology,
  path = 'hosts/cp-1/etc/kubernetes/kubeadm/init.yaml',
) {
  const file = buildBundle(topology, { language: 'en' }).files.find((each) => each.path === path);
  return documentsIn(file?.content ?? '');
}

/** Everything in `before` that `after` lacks. Lists may have more items. */
function missingPaths(before: unknown, after: unknown, path = ''): string[] {
  if (Array.isArray(before)) {
    const items: unknown[] = Array.isArray(after) ? after : [];
    return before.flatMap((item, at) =>
      items.some((other) => missingPaths(item, other).length === 0) ? [] : [`${path}[${at}]`],
    );
  }
  if (typeof before !== 'object' || before === null) return before === after ? [] : [path];
  return Object.entries(before).flatMap(([key, value]) =>
    missingPaths(value, (after as Document | undefined)?.[key], `${path}.${key}`),
  );
}

function lostFields(before: string, after: readonly Document[]): string[] {
  return documentsIn(before).flatMap((document) =>
    missingPaths(
      document,
      after.find(({ kind }) => kind === document['kind']),
      String(document['kind']),
    ),
  );
}

describe('fields of kubeadm that the design has no property for', () => {
  const whole = [master, cluster, components].join('---');

  it('come back in the exported files', async () => {
    const { topology, notes } = await importKubeadmFiles(whole);
    expect(lostFields(whole, exportedDocuments(topology))).toEqual([]);
    expect(notes).toContainEqual(
      expect.stringMatching(
        /no properties for these kubeadm settings: encryptionAlgorithm, .*patches/,
      ),
    );
  });

  it('are written as current versions need them', async () => {
    const old = whole
      .replaceAll('v1beta4', 'v1beta3')
      .replace(/kubeletExtraArgs:[\s\S]*?taints/, 'kubeletExtraArgs: { v: 4 }\n  taints')
      .replace('apiServer:\n', 'apiServer:\n  timeoutForControlPlane: 9m0s\n')
      .replace('dns: {', 'dns: { type: CoreDNS,');
    const { topology, notes } = await importKubeadmFiles(old);
    const [init, config] = exportedDocuments(topology);
    expect(init).toMatchObject({
      apiVersion: 'kubeadm.k8s.io/v1beta4',
      nodeRegistration: { kubeletExtraArgs: [{ name: 'node-ip' }, { name: 'v', value: '4' }] },
    });
    expect(config).toMatchObject({ dns: { imageTag: 'v1.11.1' } });
    expect(JSON.stringify(config)).not.toMatch(/timeoutForControlPlane|CoreDNS/);
    expect(notes).toContainEqual(expect.stringContaining('timeoutForControlPlane 9m0s was not'));
  });

  it('never include a secret', async () => {
    const secrets = master
      .replace(
        'patches',
        'certificateKey: 31da1221d1ed5a68f583fa79657389470489bb11cce86a8721e99c7c3c3e9612\npatches',
      )
      .replace('patches', 'bootstrapTokens: [{ token: k3x9ab.0123456789abcdef }]\npatches');
    const environment = cluster.replace('10.0.0.0/8', 'http://me:geheim@10.0.0.1');
    const { topology, notes } = await importKubeadmFiles(`${secrets}---${environment}`);
    expect(JSON.stringify(topology)).not.toMatch(/31da1221|0123456789abcdef|geheim/);
    expect(notes).toEqual(
      expect.arrayContaining([
        expect.stringContaining('not imported: certificateKey, bootstrapTokens[0].token.'),
        expect.stringContaining('not imported: apiServer.extraEnvs[0].value.'),
      ]),
    );
  });

  it('belong to one host if their document does', async () => {
    const join = `
apiVersion: kubeadm.k8s.io/v1beta4
kind: JoinConfiguration
discovery: { bootstrapToken: { apiServerEndpoint: 'api.example.com:6443' } }
controlPlane: { localAPIEndpoint: { advertiseAddress: 10.0.0.12 } }
nodeRegistration: { name: cp-2, imagePullPolicy: Never }
skipPhases: [preflight]
`;
    const { topology } = await importKubeadmFiles(whole, join);
    const [second] = exportedDocuments(topology, 'hosts/cp-2/etc/kubernetes/kubeadm/join.yaml');
    expect(second).toMatchObject({
      nodeRegistration: {
        imagePullPolicy: 'Never',
        criSocket: expect.stringContaining('containerd'),
      },
      skipPhases: ['preflight'],
    });
    // The join file, for replacing the first master, keeps the patches but not the `skipPhases` of
    // `init`.
    const [again] = exportedDocuments(topology, 'hosts/cp-1/etc/kubernetes/kubeadm/join.yaml');
    expect(again).toMatchObject({ patches: { directory: '/etc/kubernetes/patches' } });
    expect(again).not.toHaveProperty('skipPhases');
  });

  it('are none in a file of the bundle itself', async () => {
    const { topology } = await importKubeadmFiles(whole);
    topology.cluster.kubeadm = undefined;
    for (const host of topology.hosts) host.kubeadm = undefined;
    const bundle = buildBundle(topology, { language: 'en' });
    const own = bundle.files.filter(({ path }) => /kubeadm\/(?:init|join)\.yaml$/.test(path));
    const { topology: again } = await importKubeadmFiles(...own.map(({ content }) => content));
    expect(again.cluster.kubeadm).toBeUndefined();
    expect(again.hosts.map(({ kubeadm }) => kubeadm)).toEqual([undefined]);
  });

  it('never replace what the design says, or end up in a file that kubeadm rejects', async () => {
    const { topology } = await importKubeadmFiles(whole);
    topology.cluster.kubeadm = {
      ClusterConfiguration: {
        kubernetesVersion: 'v1.20.0',
        networking: 'none',
        apiServer: { certSANs: 'x', extraArgs: [{ name: 'a', value: 'b' }] },
        etcd: { external: { caFile: '/ca.crt' } },
        encryptionAlgorithm: 'a\ud800b',
      },
    };
    const [, config] = exportedDocuments(topology);
    expect(config).toMatchObject({
      kubernetesVersion: 'v1.34.3',
      networking: { podSubnet: '10.244.0.0/16' },
      apiServer: { certSANs: expect.arrayContaining(['api.example.com']) },
      encryptionAlgorithm: 'a\ufffdb',
    });
    expect(config?.['etcd']).not.toHaveProperty('external');
    expect(JSON.stringify(config)).not.toContain('"name":"a"');
  });

  it('of two files that differ are those of the first', async () => {
    const other = cluster.replace('registry.example.com/k8s', 'other.example.com');
    const { topology, notes } = await importKubeadmFiles(whole, other);
    expect(topology.cluster.imageRegistry).toBe('registry.example.com/k8s');
    expect(topology.cluster.kubeadm?.['ClusterConfiguration']).not.toHaveProperty(
      'imageRepository',
    );
    expect(notes).toContainEqual(
      expect.stringContaining('imageRepository is registry.example.com/k8s here but other.example'),
    );
  });
});

it.each(['controlPlaneComponentHealthCheck: 4m0s', 'kubernetesAPICall: 5m0s'])(
  'keeps the bundle’s own “%s” out of the design, and gives the first master five minutes',
  async (limit) => {
    const { topology } = await importKubeadmFiles(
      [master, cluster].join('---').replace('kubernetesAPICall: 2m0s', limit),
    );
    expect(JSON.stringify(topology)).not.toContain('timeouts');
    expect(exportedDocuments(topology)[0]).toMatchObject({
      timeouts: { kubernetesAPICall: '5m0s' },
    });
  },
);
