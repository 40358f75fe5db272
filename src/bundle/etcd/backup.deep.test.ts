import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, it } from 'vitest';
import { topology } from '../../testing/topology-builder.ts';
import { buildBundle } from '../bundle.ts';

const { files } = buildBundle(topology().stacked(3).build(), { language: 'en' });
const textOf = (name: string): string => files.find((file) => file.path === name)?.content ?? '';

it('runs on every master with stacked etcd, by a timer from install.sh', () => {
  for (const master of ['master-1', 'master-2', 'master-3']) {
    expect(textOf(`hosts/${master}/install.sh`)).toContain('enable --now etcd-backup.timer');
    expect(textOf(`hosts/${master}/etc/systemd/system/etcd-backup.service`)).toContain(
      'ConditionPathExists=/etc/kubernetes/manifests/etcd.yaml',
    );
  }
  expect(textOf('RUNBOOK.md')).toContain(
    "./on --together master-1,master-2,master-3 'systemctl enable --now etcd-backup.timer && systemctl start etcd-backup.service'",
  );
});

it("saves the snapshot that kubeadm's container writes to the shared folder", () => {
  const root = mkdtempSync(path.join(tmpdir(), 'quorate-backup-'));
  const bin = path.join(root, 'bin');
  mkdirSync(bin);
  mkdirSync(path.join(root, 'data'));
  const crictl =
    '#!/bin/sh\nif [ "$1" = ps ]; then echo abc; else for last; do :; done; echo "$2 $3" >"$last"; fi\n';
  writeFileSync(path.join(bin, 'crictl'), crictl, { mode: 0o755 });
  const script = textOf('hosts/master-1/usr/local/sbin/etcd-backup.sh')
    .replace('/var/lib/etcd/', `${root}/data/`)
    .replace('/var/backups/etcd', `${root}/backups`);
  const { status, stdout, stderr } = spawnSync('sh', ['-s'], {
    input: script,
    encoding: 'utf8',
    env: { PATH: `${bin}:${process.env['PATH'] ?? ''}` },
  });
  const saved = readdirSync(path.join(root, 'backups'));
  const content = readFileSync(path.join(root, 'backups', saved[0] ?? 'none'), 'utf8');
  rmSync(root, { recursive: true });
  expect({ status, stderr, saved: saved.length, content }).toEqual({
    status: 0,
    stderr: '',
    saved: 1,
    content: 'abc etcdctl\n',
  });
  expect(stdout).toContain('saved ');
});
