import { describe, expect, it } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { problemTexts } from '../../testing/verdict/problem-texts.ts';
import { topology } from '../../testing/topology-builder.ts';
import { renderMessage } from '../../design/model/message.ts';
import type { Topology } from '../../design/model/topology.ts';
import { memoizeWeak } from '../../design/model/utils/memoize.ts';
import { buildBundle } from '../bundle.ts';

const bundleOf = memoizeWeak((document: Topology) => buildBundle(document, { language: 'en' }));

function fileOf(document: Topology, path: string): string | undefined {
  return bundleOf(document).files.find((file) => file.path === path)?.content;
}

function yamlOf(document: Topology, path: string): Record<string, unknown>[] {
  return parseAllDocuments(fileOf(document, path) ?? '').map(
    (each) => each.toJS() as Record<string, unknown>,
  );
}

function notesOf(document: Topology): string[] {
  return bundleOf(document).notes.map((note) => renderMessage(note.message, 'en'));
}

const init = 'hosts/master-1/etc/kubernetes/kubeadm/init.yaml';
const join = 'hosts/master-2/etc/kubernetes/kubeadm/join.yaml';

describe('init.yaml', () => {
  it('contains the endpoint with the port of the load balancers', () => {
    const document = topology().stacked(3).loadBalancersOnMasters().vip('10.0.0.100').build();
    expect(yamlOf(document, init)[1]).toMatchObject({
      controlPlaneEndpoint: 'api.example.internal:8443',
      apiServer: {
        certSANs: [
          'api.example.internal',
          '10.0.0.100',
          'master-1',
          '10.0.0.11',
          'master-2',
          '10.0.0.12',
          'master-3',
          '10.0.0.13',
          '127.0.0.1',
        ],
      },
      etcd: { local: { dataDir: '/var/lib/etcd' } },
    });
    expect(yamlOf(document, init)[0]).toMatchObject({ localAPIEndpoint: { bindPort: 6443 } });
  });

  it('ends pods within the 30 s that unattended-upgrades leaves the kubelet', () => {
    const [, , kubelet] = yamlOf(topology().stacked(3).build(), init);
    expect(kubelet).toMatchObject({
      kind: 'KubeletConfiguration',
      shutdownGracePeriod: '30s',
      shutdownGracePeriodCriticalPods: '20s',
    });
  });

  it('uses the VIP if the endpoint has no name, and brackets for IPv6', () => {
    const document = topology()
      .cluster({ endpoint: '' })
      .stacked(1)
      .loadBalancers(1)
      .vip('fd00::0100')
      .build();
    expect(yamlOf(document, init)[1]).toMatchObject({ controlPlaneEndpoint: '[fd00::100]:6443' });
  });

  it('contains every member of an external etcd, and the client certificate', () => {
    const document = topology().controlPlanes(3).externalEtcd(3).build();
    expect(yamlOf(document, init)[1]).toMatchObject({
      etcd: {
        external: {
          endpoints: ['https://10.0.0.14:2379', 'https://10.0.0.15:2379', 'https://10.0.0.16:2379'],
          caFile: '/etc/kubernetes/pki/etcd/ca.crt',
          certFile: '/etc/kubernetes/pki/apiserver-etcd-client.crt',
          keyFile: '/etc/kubernetes/pki/apiserver-etcd-client.key',
        },
      },
    });
  });

  it('contains quota, timers and flags of a stacked etcd', () => {
    const document = topology()
      .stacked(3)
      .with(({ etcdClusters: [cluster] }) => {
        Object.assign(cluster!, {
          quotaBackendBytes: 0,
          options: [
            { name: 'snapshot-count', value: '5000' },
            { name: 'election-timeout', value: '1' },
          ],
        });
      })
      .build();
    expect(yamlOf(document, init)[1]).toMatchObject({
      etcd: {
        local: {
          extraArgs: [
            { name: 'heartbeat-interval', value: '100' },
            { name: 'election-timeout', value: '1000' },
            { name: 'snapshot-count', value: '5000' },
          ],
        },
      },
    });
    expect(problemTexts(document)).toContainEqual(
      expect.stringMatching(/are skipped, .*: election-timeout/),
    );
  });

  it('contains no token and no key, because kubeadm creates them', () => {
    const [first] = yamlOf(topology().stacked(1).build(), init);
    expect(first).not.toHaveProperty('certificateKey');
    expect(JSON.stringify(first)).not.toContain('"token"');
  });

  it.each([
    ['1.34', 'v1.34.0'],
    ['1.33.5', 'v1.33.5'],
  ])('writes version %s like kubeadm', (kubernetesVersion, tag) => {
    const document = topology().cluster({ kubernetesVersion }).stacked(1).build();
    expect(yamlOf(document, init)[1]).toMatchObject({ kubernetesVersion: tag });
  });

  it.each([
    ['1.30.9', undefined],
    ['1.31.4', { ControlPlaneKubeletLocalMode: true }],
    ['1.32.4', { ControlPlaneKubeletLocalMode: true }],
    ['1.33.4', undefined],
  ])(
    'of %s sets the feature gate for the local kubelet only if needed',
    (kubernetesVersion, gates) => {
      const document = topology().cluster({ kubernetesVersion }).stacked(1).build();
      expect(yamlOf(document, init)[1]?.['featureGates']).toEqual(gates);
    },
  );

  it('leaves out a feature gate that kubeadm no longer has, and says so', () => {
    const document = topology()
      .cluster({ kubernetesVersion: '1.36.8', featureGates: { EtcdLearnerMode: true } })
      .stacked(1)
      .build();
    expect(yamlOf(document, init)[1]).not.toHaveProperty('featureGates');
    expect(problemTexts(document)).toContainEqual(expect.stringContaining('EtcdLearnerMode'));
  });

  it.each([
    ['1.33.13', { 'experimental-initial-corrupt-check': 'false' }],
    ['1.36.8', { 'feature-gates': 'InitialCorruptCheck=false' }],
  ])('never sets a flag of etcd beside its feature gate (%s)', (kubernetesVersion, set) => {
    const document = topology()
      .cluster({ kubernetesVersion })
      .stacked(1)
      .with(({ etcdClusters: [cluster] }) => {
        cluster!.options = [{ name: 'experimental-initial-corrupt-check', value: 'false' }];
      })
      .build();
    const { etcd } = yamlOf(document, init)[1] as {
      etcd: { local: { extraArgs: { name: string; value: string }[] } };
    };
    const args = etcd.local.extraArgs.map(({ name, value }) => [name, value]);
    expect(Object.fromEntries(args)).toMatchObject(set);
    expect(args.filter(([name = '']) => /gates|corrupt/.test(name))).toHaveLength(1);
  });

  it("contains the user's feature gates, which take precedence", () => {
    const gates = { Ours: true, ControlPlaneKubeletLocalMode: false, 'no: gate': true };
    const document = topology()
      .cluster({ kubernetesVersion: '1.32.4', featureGates: gates })
      .stacked(1)
      .build();
    expect(yamlOf(document, init)[1]?.['featureGates']).toEqual({
      ControlPlaneKubeletLocalMode: false,
      Ours: true,
    });
    expect(problemTexts(document)).toContainEqual(expect.stringContaining('no: gate'));
  });

  it('delays the shutdown only if something checks /readyz', () => {
    const flag = 'shutdown-delay-duration';
    const watched = topology().stacked(3).loadBalancers(2).build();
    const unwatched = topology().stacked(3).loadBalancers(2, { software: 'nginx' }).build();
    expect(fileOf(watched, init)).toContain(flag);
    expect(fileOf(unwatched, init)).not.toContain(flag);
  });

  it('is skipped with a note if the first master has no address; others stay', () => {
    const document = topology()
      .stacked(3)
      .with(({ hosts }) => {
        if (hosts[0]) hosts[0].addresses = [];
      })
      .build();
    expect(fileOf(document, init)).toBeUndefined();
    expect(fileOf(document, join)).toBeDefined();
    const { notes } = buildBundle(document, { language: 'en' });
    expect(notes.map(({ message }) => message.data)).toContainEqual({
      host: 'master-1',
      file: '/etc/kubernetes/kubeadm/init.yaml',
    });
  });
});

describe('join.yaml', () => {
  it('contains valid placeholders, which join.sh replaces', () => {
    const document = topology().stacked(2).workers(1).build();
    const [config] = yamlOf(document, join);
    expect(config).toMatchObject({
      discovery: { bootstrapToken: { apiServerEndpoint: 'api.example.internal:6443' } },
      controlPlane: { localAPIEndpoint: { advertiseAddress: '10.0.0.12', bindPort: 6443 } },
    });
    const text = fileOf(document, join) ?? '';
    expect(text).toMatch(/token: [a-z0-9]{6}\.[a-z0-9]{16}\n/);
    expect(text).toMatch(/- sha256:0{64}\n/);
    const worker = 'hosts/worker-1/etc/kubernetes/kubeadm/join-worker.yaml';
    expect(yamlOf(document, worker)[0]).not.toHaveProperty('controlPlane');
  });

  it('allows workloads on a master that is also a worker', () => {
    const document = topology()
      .stacked(2)
      .with(({ components }) =>
        components.push({ id: 'w', kind: 'worker', host: 'host-m2', name: 'w' }),
      )
      .build();
    expect(yamlOf(document, join)[0]).toMatchObject({ nodeRegistration: { taints: [] } });
    expect(
      fileOf(document, 'hosts/master-2/etc/kubernetes/kubeadm/join-worker.yaml'),
    ).toBeUndefined();
  });
});

describe('control plane flags', () => {
  const optioned = (cluster: Partial<Topology['cluster']>): Topology =>
    topology().cluster(cluster).stacked(3).loadBalancers(2).vip('10.0.0.100').build();

  it('replace ours with the same name, keep their order and stay text', () => {
    const document = optioned({
      apiServerOptions: [
        { name: 'goaway-chance', value: '0' },
        { name: 'anonymous-auth', value: 'false' },
        { name: 'api-audiences', value: 'a' },
        { name: 'api-audiences', value: '0x1f' },
      ],
      controllerManagerOptions: [{ name: 'leader-elect', value: 'on' }],
      schedulerOptions: [{ name: 'v', value: '4' }],
    });
    const cluster = yamlOf(document, init)[1] ?? {};
    expect(cluster['apiServer']).toMatchObject({
      extraArgs: [
        { name: 'shutdown-delay-duration', value: '15s' },
        { name: 'goaway-chance', value: '0' },
        { name: 'anonymous-auth', value: 'false' },
        { name: 'api-audiences', value: 'a' },
        { name: 'api-audiences', value: '0x1f' },
      ],
    });
    expect(cluster['apiServer']).not.toHaveProperty('extraVolumes');
    expect(cluster).toMatchObject({
      controllerManager: { extraArgs: [{ name: 'leader-elect', value: 'on' }] },
      scheduler: { extraArgs: [{ name: 'v', value: '4' }] },
    });
    expect(notesOf(document).join(' ')).not.toContain('flag');
  });

  it('are omitted if the design has none', () => {
    const cluster = yamlOf(optioned({}), init)[1] ?? {};
    expect(Object.keys(cluster)).not.toContain('controllerManager');
    expect(Object.keys(cluster)).not.toContain('scheduler');
  });

  it('with a file path mount the file, and note that it must exist', () => {
    const policy = '/etc/kubernetes/audit/policy.yaml';
    const keys = '/etc/kubernetes/pki/encryption.yaml';
    const document = optioned({
      apiServerOptions: [
        { name: 'audit-policy-file', value: policy },
        { name: 'audit-log-path', value: '/var/log/kubernetes/audit.log' },
        { name: 'encryption-provider-config', value: keys },
      ],
      schedulerOptions: [{ name: 'config', value: '/etc/kubernetes/pki/scheduler.yaml' }],
    });
    const cluster = yamlOf(document, init)[1] ?? {};
    expect(cluster['apiServer']).toMatchObject({
      extraVolumes: [
        {
          name: 'audit-policy-file',
          hostPath: policy,
          mountPath: policy,
          readOnly: true,
          pathType: 'File',
        },
        {
          name: 'audit-log-path',
          hostPath: '/var/log/kubernetes',
          mountPath: '/var/log/kubernetes',
          pathType: 'DirectoryOrCreate',
        },
      ],
    });
    expect(cluster['scheduler']).toMatchObject({ extraVolumes: [{ name: 'config' }] });
    const notes = notesOf(document).filter((note) => note.includes('before you run kubeadm'));
    expect(notes.map((note) => note.match(/needs (\S+),/)?.[1])).toEqual([
      policy,
      keys,
      '/etc/kubernetes/pki/scheduler.yaml',
    ]);
  });

  it.each([
    'audit.yaml',
    '/a/../../etc/shadow',
    '/a/./b',
    '/with space',
    '/a/',
    '/',
    '//a',
    '/a\nb: c',
  ])('mount nothing for the path %j', (value) => {
    const document = optioned({ apiServerOptions: [{ name: 'audit-policy-file', value }] });
    expect(yamlOf(document, init)[1]?.['apiServer']).not.toHaveProperty('extraVolumes');
    expect([...notesOf(document), ...problemTexts(document)]).toContainEqual(
      expect.stringContaining('audit-policy-file'),
    );
  });

  it('must name an etcd for events if the design mentions one', () => {
    const aware = { name: 'etcd-servers-overrides', value: '/events#https://10.0.9.1:2379' };
    const about = (document: Topology): string[] =>
      notesOf(document).filter((note) => note.includes('etcd-servers-overrides'));
    expect(about(optioned({ eventsEtcd: true }))).toHaveLength(1);
    expect(about(optioned({ eventsEtcd: true, apiServerOptions: [aware] }))).toEqual([]);
  });

  it('mount two files of one flag under two names', () => {
    const document = optioned({
      apiServerOptions: ['/a/1', '/a/2', '/a/1'].map((value) => ({ name: 'oidc-ca-file', value })),
    });
    expect(yamlOf(document, init)[1]?.['apiServer']).toMatchObject({
      extraVolumes: [
        { name: 'oidc-ca-file', hostPath: '/a/1' },
        { name: 'oidc-ca-file-2', hostPath: '/a/2' },
      ],
    });
  });
});

describe('kube-vip', () => {
  it('is stored next to the kubeadm files and installed after the join', () => {
    const document = topology().stacked(2).kubeVip('10.0.0.100').build();
    const [pod] = yamlOf(document, 'hosts/master-2/etc/kubernetes/kubeadm/kube-vip.yaml');
    expect(pod).toMatchObject({ kind: 'Pod', metadata: { name: 'kube-vip' } });
    expect(JSON.stringify(pod)).toContain('{"name":"address","value":"10.0.0.100"}');
    const script = fileOf(document, 'hosts/master-2/etc/kubernetes/kubeadm/join.sh') ?? '';
    expect(script.slice(script.indexOf('wait "$running"'))).toContain(
      'cp /etc/kubernetes/kubeadm/kube-vip.yaml /etc/kubernetes/manifests/kube-vip.yaml',
    );
  });
});
