import { expect, it } from 'vitest';
import { parseBackupTarget } from './backup-target.ts';

it.each([
  [' /mnt/backup/ ', { kind: 'folder', path: '/mnt/backup' }],
  ['s3://backup', { kind: 's3', bucket: 'backup', path: '' }],
  ['s3://backup/a/b/', { kind: 's3', bucket: 'backup', path: 'a/b' }],
  ['ops@nas.corp:/srv/etcd', { kind: 'ssh', login: 'ops@nas.corp', path: '/srv/etcd' }],
  ['ops@[fd00::9]:~/etcd', { kind: 'ssh', login: 'ops@[fd00::9]', path: 'etcd' }],
  ['sftp://ops@nas:2222/etcd', { kind: 'ssh', login: 'ops@nas', port: 2222, path: '/etcd' }],
  ['sftp://ops@nas/~/etcd', { kind: 'ssh', login: 'ops@nas', path: 'etcd' }],
])('reads %s', (backupTarget, target) => {
  expect(parseBackupTarget({ backupTarget })).toEqual(target);
});

it.each([
  '',
  '/',
  'nas',
  'nas:/export',
  '/mnt/../etc',
  '/mnt/$(id)',
  '/mnt/a b',
  '-oX@nas:a',
  'ops@nas:-a',
  'ops@nas:a\n!id',
  'ops@nas:22:/a',
  's3://key:secret@backup/a',
  'sftp://ops:secret@nas/a',
  'sftp://ops@nas:70000/a',
])('takes %j as a note', (backupTarget) => {
  expect(parseBackupTarget({ backupTarget })).toBeUndefined();
});
