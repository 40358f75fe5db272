import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { topology } from '../../testing/topology-builder.ts';
import { buildBundle } from '../bundle.ts';
import { restoreScript } from './restore.ts';

const design = topology().controlPlanes(2).externalEtcd(3).build();
const scripts = buildBundle(design, { language: 'en' }).files.filter(({ path }) =>
  path.endsWith(restoreScript),
);
const content = scripts[0]?.content ?? '';

function runScript(...args: readonly string[]) {
  return spawnSync('sh', ['-s', '--', ...args], { input: content, encoding: 'utf8' });
}

it('is on every external member, executable, and the same', () => {
  expect(scripts.map(({ path, mode }) => [path.split('/')[1], mode])).toEqual([
    ['etcd-1', 0o755],
    ['etcd-2', 0o755],
    ['etcd-3', 0o755],
  ]);
  expect(new Set(scripts.map((each) => each.content)).size).toBe(1);
});

it("uses kubeadm's member names on masters with stacked etcd", () => {
  const { files } = buildBundle(topology().stacked(2).build(), { language: 'en' });
  const found = files.filter(({ path }) => path.endsWith(restoreScript));
  expect(found.map(({ path }) => path.split('/')[1])).toEqual(['master-1', 'master-2']);
  expect(found[0]?.content).toContain(
    "members='master-1=https://10.0.0.11:2380 master-2=https://10.0.0.12:2380'",
  );
});

it('does not require etcdutl for etcd versions without it', () => {
  const old = topology().controlPlanes(2).externalEtcd(3).build();
  for (const cluster of old.etcdClusters) cluster.version = '3.4.37';
  const { files } = buildBundle(old, { language: 'en' });
  expect(files.filter((file) => file.content.includes('etcdutl')).map(({ path }) => path)).toEqual(
    [],
  );
  const restore = files.find(({ path }) => path.endsWith(restoreScript))?.content;
  expect(restore).toContain('etcdctl snapshot restore "$snapshot"');
});

it.each([
  [[]],
  [['snapshot.db']],
  [['snapshot.db', '1800000000', '--dryrun']],
  [['snapshot.db', '1800000000', '--dry-run', 'more']],
])('does nothing when called with wrong arguments: %j', (args) => {
  const { status, stderr } = runScript(...args);
  expect(status).toBe(1);
  expect(stderr).toContain('usage: etcd-restore.sh SNAPSHOT TIME [--dry-run]');
});

it('keeps the old data', () => {
  expect(content).toContain('mv "$data/member" "$data/member.before-$stamp"');
  expect(content.indexOf('member.before-')).toBeLessThan(content.indexOf('mv "$new/member"'));
});

it('does not start without etcdutl, because etcdctl 3.6 would do nothing', () => {
  expect(content.indexOf('command -v etcdutl')).toBeGreaterThan(0);
  expect(content.indexOf('command -v etcdutl')).toBeLessThan(content.indexOf('mv "$data/member"'));
  const { files } = buildBundle(design, { language: 'en' });
  const text = (path: string): string => files.find((file) => file.path === path)?.content ?? '';
  expect(text('hosts/etcd-1/install.sh')).toContain('install_missing_etcd etcd etcdctl etcdutl\n');
  expect(text('hosts/etcd-1/usr/local/sbin/etcd-install.sh')).toContain('/programs/etcd*; do');
});
