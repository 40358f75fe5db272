import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { checkTime, restoreSnapshotLines } from './restore-lines.ts';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'quorate-restore-'));
  mkdirSync(path.join(folder, 'bin'));
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

const now = Number(spawnSync('date', ['+%s'], { encoding: 'utf8' }).stdout);

/**
 * Runs the restore commands with a stub of etcdutl that reports `revision`. Returns the flags that
 * the stub got, and the printed message.
 */
function runRestore(
  time: string,
  { revision = 7, size = 32, canRaise = true } = {},
): { readonly options: string; readonly message: string } {
  writeFileSync(path.join(folder, 'snapshot'), Buffer.alloc(size));
  writeFileSync(
    path.join(folder, 'bin/etcdutl'),
    `#!/bin/sh
case "$*" in
  *--help*) echo "${canRaise ? '--bump-revision' : '--data-dir'}" ;;
  *status*) echo '{"hash":1,"revision":${revision},"totalKey":3}' ;;
esac
`,
    { mode: 0o755 },
  );
  const lines = [
    'set -eu',
    'die() { echo "$*"; exit 1; }',
    `snapshot=snapshot data=data name=a cluster=a=b peer=b mode=--dry-run time=${time}`,
    ...checkTime,
    ...restoreSnapshotLines('etcdutl'),
  ];
  const { stdout } = spawnSync('sh', ['-c', lines.join('\n')], {
    cwd: folder,
    encoding: 'utf8',
    env: { PATH: `${folder}/bin:${process.env['PATH'] ?? ''}` },
  });
  const options = /^would run: (.*)$/m.exec(stdout)?.[1] ?? '';
  return { options, message: stdout };
}

/** The revision after a restore. */
function revisionAfterRestore(time: number, revision: number): number {
  const { options } = runRestore(String(time), { revision });
  return revision + Number(/--bump-revision (\d+)/.exec(options)?.[1]);
}

it('never lowers the revision, whichever snapshot is restored', () => {
  const newest = revisionAfterRestore(now, 5_000_000);
  // Ten minutes later, an older snapshot turns out to be the right one.
  expect(revisionAfterRestore(now + 600, 1_000)).toBeGreaterThan(newest);
  // Restores a snapshot of the restored cluster, whose revision is already high.
  expect(revisionAfterRestore(now + 1200, newest + 3_000_000)).toBeGreaterThan(newest + 3_000_000);
});

it('gives all members the same revision and a new cluster token', () => {
  const { options } = runRestore(String(now));
  expect(options).toContain(`--initial-cluster-token restored-${now}`);
  expect(runRestore(String(now)).options.replace(/restored-\d+T\d+Z/, '')).toBe(
    options.replace(/restored-\d+T\d+Z/, ''),
  );
});

it('also reads the database of a member, which has no checksum', () => {
  expect(runRestore(String(now), { size: 1024 }).options).toContain('--skip-hash-check');
  expect(runRestore(String(now), { size: 1056 }).options).not.toContain('--skip-hash-check');
});

it('does without if the program cannot raise the revision', () => {
  expect(runRestore(String(now), { canRaise: false }).options).not.toContain('--bump-revision');
});

it.each([
  'new-cluster',
  '-x',
  "'a;reboot'",
  "''",
  '1',
  `0${now}`,
  String(now - 200_000),
  `${now}00`,
])('accepts only a time about now: %s', (time) => {
  const { options, message } = runRestore(time);
  expect(options).toBe('');
  expect(message).toContain('TIME must be the current time');
});
