import { describe, expect, it } from 'vitest';
import { problemTexts } from '../../testing/verdict/problem-texts.ts';
import { topology } from '../../testing/topology-builder.ts';
import type { EtcdCluster, Topology } from '../../design/model/topology.ts';
import { buildBundle } from '../bundle.ts';

function fileOf(document: Topology, path: string): string | undefined {
  return buildBundle(document, { language: 'en' }).files.find((file) => file.path === path)
    ?.content;
}

function etcdEnvOf(document: Topology, host: string): Record<string, string> {
  const lines = (fileOf(document, `hosts/${host}/etc/etcd/etcd.env`) ?? '').split('\n');
  return Object.fromEntries(
    lines.flatMap((line) => (/^[A-Z]/.test(line) ? [line.split(/=(.*)/s).slice(0, 2)] : [])),
  ) as Record<string, string>;
}

const withExternalEtcd = (patch: Partial<EtcdCluster> = {}) =>
  topology()
    .controlPlanes(1)
    .externalEtcd(3)
    .with(({ etcdClusters }) => {
      for (const cluster of etcdClusters) Object.assign(cluster, patch);
    });

describe('etcd.env', () => {
  it('gives all members the same cluster list and their own addresses', () => {
    const document = withExternalEtcd().build();
    const members = ['etcd-1', 'etcd-2', 'etcd-3'].map((name) => etcdEnvOf(document, name));
    expect(new Set(members.map((each) => each['ETCD_INITIAL_CLUSTER']))).toEqual(
      new Set([
        'etcd-1=https://10.0.0.12:2380,etcd-2=https://10.0.0.13:2380,etcd-3=https://10.0.0.14:2380',
      ]),
    );
    expect(new Set(members.map((each) => each['ETCD_INITIAL_CLUSTER_TOKEN'])).size).toBe(1);
    expect(members[1]).toMatchObject({
      ETCD_NAME: 'etcd-2',
      ETCD_LISTEN_CLIENT_URLS: 'https://10.0.0.13:2379,https://127.0.0.1:2379',
      ETCD_INITIAL_CLUSTER_STATE: 'new',
      ETCD_CLIENT_CERT_AUTH: 'true',
      ETCD_PEER_CLIENT_CERT_AUTH: 'true',
    });
  });

  it('keeps its cluster token when the design changes, but not at another site', () => {
    const token = (document: Topology) =>
      etcdEnvOf(document, 'etcd-1')['ETCD_INITIAL_CLUSTER_TOKEN'];
    const document = withExternalEtcd().build();
    const renamed = withExternalEtcd().build();
    renamed.metadata.name = 'another';
    const moved = withExternalEtcd().build();
    for (const host of moved.hosts)
      host.addresses = host.addresses.map((each) => each.replace('10.', '11.'));
    expect(token(renamed)).toBe(token(document));
    expect(token(moved)).not.toBe(token(document));
  });

  it.each([
    ['3.4.33', 'ETCD_PRE_VOTE', 'true'],
    ['3.5.33', 'ETCD_EXPERIMENTAL_INITIAL_CORRUPT_CHECK', 'true'],
    ['v3.6.14', 'ETCD_FEATURE_GATES', 'InitialCorruptCheck=true'],
    ['3.7.1', 'ETCD_WATCH_PROGRESS_NOTIFY_INTERVAL', '5s'],
    ['newest', 'ETCD_FEATURE_GATES', 'InitialCorruptCheck=true'],
  ])('uses the settings of %s', (version, name, value) => {
    expect(etcdEnvOf(withExternalEtcd({ version }).build(), 'etcd-1')[name]).toBe(value);
  });

  it('never sets a flag beside its feature gate, because etcd 3.6 exits then', () => {
    const options = [{ name: 'experimental-initial-corrupt-check', value: 'true' }];
    const written = etcdEnvOf(withExternalEtcd({ version: '3.6.8', options }).build(), 'etcd-1');
    expect(written['ETCD_FEATURE_GATES']).toBe('InitialCorruptCheck=true');
    expect(written).not.toHaveProperty('ETCD_EXPERIMENTAL_INITIAL_CORRUPT_CHECK');
  });

  it('replaces timers that etcd refuses with defaults, and reports it', () => {
    const document = withExternalEtcd({ heartbeatInterval: 500, electionTimeout: 1000 }).build();
    expect(etcdEnvOf(document, 'etcd-1')).toMatchObject({
      ETCD_HEARTBEAT_INTERVAL: '100',
      ETCD_ELECTION_TIMEOUT: '1000',
    });
    const { notes } = buildBundle(document, { language: 'en' });
    expect(notes.some(({ message }) => message.text.en.includes('rejects a heartbeat'))).toBe(true);
  });

  it('prefers the flags of the design, and adds the others', () => {
    const document = withExternalEtcd({
      options: [
        { name: 'snapshot-count', value: '5000' },
        { name: 'max-request-bytes', value: '1048576' },
        { name: 'log-outputs', value: 'stdout' },
        { name: 'log-outputs', value: '/var/log/etcd "x"' },
      ],
    }).build();
    expect(etcdEnvOf(document, 'etcd-2')).toMatchObject({
      ETCD_SNAPSHOT_COUNT: '5000',
      ETCD_MAX_REQUEST_BYTES: '1048576',
      ETCD_LOG_OUTPUTS: '"/var/log/etcd \\"x\\""',
    });
    const text = fileOf(document, 'hosts/etcd-2/etc/etcd/etcd.env') ?? '';
    expect(text.match(/^ETCD_LOG_OUTPUTS=/gm)).toHaveLength(1);
  });

  it.each([
    ['heartbeat-interval', '7'],
    ['election-timeout', '7'],
    ['quota-backend-bytes', '7'],
    ['name', '7'],
    ['log-level', '7\nETCD_NAME=7'],
  ])('skips the flag %s and says why', (name, value) => {
    const document = withExternalEtcd({ options: [{ name, value }] }).build();
    expect(Object.values(etcdEnvOf(document, 'etcd-1'))).not.toContain('7');
    expect(problemTexts(document)).toContainEqual(
      expect.stringMatching(new RegExp(`skipped.*: ${name}|flag ${name} is skipped`)),
    );
  });

  it('sets no quota if the design has none', () => {
    const document = withExternalEtcd({ quotaBackendBytes: 0 }).build();
    expect(etcdEnvOf(document, 'etcd-1')).not.toHaveProperty('ETCD_QUOTA_BACKEND_BYTES');
  });

  it('lets a learner join the existing cluster, unknown to the first members', () => {
    const document = withExternalEtcd({
      members: [
        { component: 'e1', learner: false },
        { component: 'e2', learner: false },
        { component: 'e3', learner: true },
      ],
    }).build();
    expect(etcdEnvOf(document, 'etcd-3')['ETCD_INITIAL_CLUSTER_STATE']).toBe('existing');
    expect(etcdEnvOf(document, 'etcd-1')['ETCD_INITIAL_CLUSTER']).not.toContain('etcd-3');
  });

  it('is skipped for all members if one has no address', () => {
    const document = withExternalEtcd()
      .with(({ hosts }) => {
        const host = hosts.find(({ name }) => name === 'etcd-2');
        if (host) host.addresses = [];
      })
      .build();
    const { files, notes } = buildBundle(document, { language: 'en' });
    expect(files.some(({ path }) => path.endsWith('etcd.env'))).toBe(false);
    expect(files.some(({ path }) => path === 'pki/gen-certs.sh')).toBe(false);
    expect(notes.map(({ message }) => message.data)).toContainEqual({
      host: 'etcd-2',
      file: '/etc/etcd/etcd.env',
    });
  });

  it('is readable for root and etcd only', () => {
    const { files } = buildBundle(withExternalEtcd().build(), { language: 'en' });
    expect(files.find(({ path }) => path.endsWith('etcd-1/etc/etcd/etcd.env'))?.mode).toBe(0o640);
  });
});

describe('gen-certs.sh', () => {
  it('requests certificates with every name and address of a member', () => {
    const lines = (fileOf(withExternalEtcd().build(), 'pki/gen-certs.sh') ?? '').split('\n');
    expect(lines).toContain(
      'member etcd hosts/etcd-1 etcd-1 DNS:etcd-1,DNS:localhost,IP:10.0.0.12,IP:127.0.0.1,IP:::1',
    );
    expect(lines).toContain('master etcd hosts/master-1');
  });

  it('sets the lifetime from the design', () => {
    const authority = (patch: Partial<EtcdCluster>) =>
      (fileOf(withExternalEtcd(patch).build(), 'pki/gen-certs.sh') ?? '')
        .split('\n')
        .find((line) => line.startsWith('authority etcd'));
    expect(authority({ certificateDays: undefined })).toBe('authority etcd 365');
    expect(authority({ certificateDays: 730 })).toBe('authority etcd 730');
    const document = withExternalEtcd({ certificateDays: 730, certificateRenewal: true }).build();
    const readme = fileOf(document, 'pki/README.md');
    expect(readme).toContain('valid for 730 days');
    expect(readme).toContain('a job renews these certificates automatically');
    expect(fileOf(withExternalEtcd().build(), 'pki/README.md')).not.toContain(
      'renews these certificates automatically',
    );
  });

  it('spreads the restart of kube-apiserver over readable lines', () => {
    const readme = fileOf(withExternalEtcd().build(), 'pki/README.md') ?? '';
    const [block = ''] = /^cmp etc\/kubernetes[^`]+/m.exec(readme) ?? [];
    expect(block).toContain('crictl ps');
    expect(block.split('\n').filter((line) => line.length > 100)).toEqual([]);
  });

  it('does not exist for stacked etcd, because kubeadm creates certificates', () => {
    expect(fileOf(topology().stacked(3).build(), 'pki/gen-certs.sh')).toBeUndefined();
  });
});

describe('backups', () => {
  it('name the target of copies if the design has one', () => {
    const document = withExternalEtcd({ backupTarget: 's3://backups/etcd' }).build();
    expect(fileOf(document, 'hosts/etcd-1/usr/local/sbin/etcd-backup.sh')).toContain(
      '# Backup target in the design: s3://backups/etcd',
    );
    expect(fileOf(document, 'RUNBOOK.md')).toContain('copies them to `s3://backups/etcd`.');
    const stacked = topology().stacked(3).build();
    expect(fileOf(stacked, 'RUNBOOK.md')).toContain('is `backup.example.internal`.');
    const silent = withExternalEtcd({ backupTarget: ' ' }).build();
    expect(fileOf(silent, 'hosts/etcd-1/usr/local/sbin/etcd-backup.sh')).not.toContain(
      'Backup target',
    );
    expect(fileOf(silent, 'RUNBOOK.md')).not.toContain('Backup target');
  });
});

describe('the runbook', () => {
  it('explains how to upgrade a running cluster', () => {
    const runbook = fileOf(withExternalEtcd({ runningVersion: '3.5.33' }).build(), 'RUNBOOK.md');
    expect(runbook).toContain('from `3.5.33` to `3.6.14`');
    expect(fileOf(withExternalEtcd().build(), 'RUNBOOK.md')).not.toContain('to `3.6.14`');
  });
});
