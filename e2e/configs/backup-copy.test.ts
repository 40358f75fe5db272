import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { buildBundle } from '../../src/bundle/bundle.ts';
import { standaloneCollectScript } from '../../src/bundle/operator-tools/collect-script.ts';
import type { InstallerId } from '../../src/design/model/control-plane/installer.ts';
import { topology } from '../../src/testing/topology-builder.ts';
import { unpackBundle } from './bundles.ts';
import { describeWith, inNetns, programPath, runProgram } from './tools.ts';

const designWith = (backupTarget: string, installer: InstallerId = 'kubeadm') =>
  topology()
    .cluster({ installer })
    .stacked(1)
    .with(({ etcdClusters }) => Object.assign(etcdClusters[0]!, { backupTarget }))
    .build();

const ownFolder = 'kubernetes-api.example.internal/master-1';

/**
 * One namespace, which has only loopback, is the operator's computer, the master and the target.
 * `on` logs in to the same namespace, and the etcd container is a real etcd.
 */
const master = `
set -eu
unset http_proxy https_proxy
mkdir -p /run/bin /var/lib/etcd private
for folder in /var/lib/etcd /var/backups /mnt; do mount -t tmpfs tmpfs $folder; done
program() { printf '#!/bin/sh\\nfor last; do :; done\\n%s\\n' "$2" >/run/bin/$1; chmod +x /run/bin/$1; }
program ssh 'echo "$*" >>/run/commands; exec sh -c "$last"'
program uname 'echo master-1'
program systemctl 'case $1 in is-failed) [ -e /run/failed ] ;; start) rm /run/failed ;; esac'
program crictl '[ "$1" = ps ] || etcdctl --endpoints http://127.0.0.1:2379 snapshot save "$last" >&2'
export PATH=/run/bin:$PATH
soon() { for _ in $(seq 300); do if "$@" >/run/tried 2>&1; then return; fi; sleep 0.5; done; cat /run/tried >&2; return 1; }
start_etcd() {
  etcd --data-dir "$1" --listen-client-urls "http://127.0.0.1:$2" --advertise-client-urls "http://127.0.0.1:$2" \\
    --listen-peer-urls "http://127.0.0.1:1$2" >/dev/null 2>&1 &
  soon etcdctl --endpoints "http://127.0.0.1:$2" endpoint health
}
start_etcd /run/etcd 2379
etcdctl --endpoints http://127.0.0.1:2379 put greeting hello >/dev/null
report() { label=$1; shift; if "$@" >&2; then echo "$label: passes"; else echo "$label: fails"; fi; }
# The name of a snapshot has its second.
backup() { sleep 1; sh hosts/master-1/usr/local/sbin/etcd-backup.sh; }
count() { echo "$(ls /var/backups/etcd | wc -l) local, $(ls "$1" | wc -l) copied"; }
restore() {
  for newest in "$1"/*.db; do :; done
  etcdctl snapshot restore "$newest" --data-dir /run/restored >&2
  start_etcd /run/restored 2479
  etcdctl --endpoints http://127.0.0.1:2479 get greeting --print-value-only
}
backup >&2
`;

/** Runs a script after a first snapshot. Its function `install` is the command in the README. */
async function onMaster(target: string, script: string) {
  const unpacked = unpackBundle(designWith(target));
  onTestFinished(() => unpacked.remove());
  writeFileSync(path.join(unpacked.folder, 'collect.sh'), standaloneCollectScript());
  const overlay = path.join(unpacked.folder, '../system');
  for (const top of ['etc', 'var']) mkdirSync(path.join(overlay, top), { recursive: true });
  const readme = readFileSync(path.join(unpacked.folder, 'README.md'), 'utf8');
  const install = /`(sh tools\/install-backup-copy[^`]*)`/.exec(readme)?.[1];
  const { status, stdout, stderr } = await inNetns(
    `${master}install() { ${install}; }\n${script}`,
    { overlay, cwd: unpacked.folder },
  );
  if (status !== 0) throw new Error(stdout + stderr);
  return { lines: stdout.trim().split('\n'), stderr };
}

const needs = ['namespaces', 'etcd', 'etcdctl'] as const;

describeWith(needs, 'the copy of snapshots to a folder', () => {
  it('needs the mount, and keeps the local snapshot without it', async () => {
    const { lines } = await onMaster(
      '/mnt/nas',
      `
report 'no folder' install
mkdir /mnt/nas /run/nas && mount --bind /run/nas /mnt/nas
report mounted install
report again install
sed -i s,/mnt/nas,/mnt/new, hosts/master-1/backup-copy.sh
report 'changed target' install
report daily backup
umount /mnt/nas
report unmounted backup
count /run/nas/${ownFolder}
ls /mnt/nas
find /run/nas -mindepth 1 -perm /077
restore /run/nas/${ownFolder}`,
    );
    expect(lines).toEqual([
      'no folder: fails',
      'mounted: passes',
      'again: passes',
      'changed target: fails',
      'daily: passes',
      'unmounted: fails',
      '3 local, 3 copied',
      'hello',
    ]);
  });

  it('refuses the disk of the snapshots, and never replaces a script', async () => {
    const { lines } = await onMaster(
      '/var/backups',
      `
report 'same disk' install
echo mine >/etc/etcd/backup-copy
report 'other script' install
cat /etc/etcd/backup-*`,
    );
    expect(lines).toEqual(['same disk: fails', 'other script: fails', 'mine']);
  });
});

describeWith([...needs, 'rclone', 'sftp'], 'the copy of snapshots over ssh', () => {
  it.each([
    ['ops@127.0.0.1:etcd', 22],
    ['sftp://ops@127.0.0.1:2222/etcd', 2222],
  ])('logs in with the key from the input: %s', async (target, port) => {
    const { lines } = await onMaster(
      target,
      `
for key in host right wrong; do ssh-keygen -q -t ed25519 -N '' -f /run/$key; done
program sftp 'exec ${programPath('sftp')} -F /dev/null -o UserKnownHostsFile=/run/known "$@"'
mkdir -p /run/nas/etcd
rclone serve sftp /run/nas --config /dev/null --addr 127.0.0.1:${port} --key /run/host --authorized-keys /run/right.pub >&2 &
server=$!
soon sh -c 'ss -Hltn | grep 127.0.0.1:${port}'
for key in wrong right; do cp /run/$key private/credentials; report "$key key" install; done
cp /run/wrong private/credentials
report 'wrong second key' install
report daily backup
kill -9 $server
report 'no server' backup
count /run/nas/etcd/${ownFolder}
restore /run/nas/etcd/${ownFolder}`,
    );
    expect(lines).toEqual([
      'wrong key: fails',
      'right key: passes',
      'wrong second key: fails',
      'daily: passes',
      'no server: fails',
      '3 local, 2 copied',
      'hello',
    ]);
  });
});

describeWith([...needs, 'rclone', 'weed'], 'the copy of snapshots to S3', () => {
  it('arrives, deletes nothing, and shows the credentials only to root', async () => {
    const secret = 'top/Secret+key=';
    const user = {
      name: 'test',
      credentials: [{ accessKey: 'tester', secretKey: secret }],
      actions: ['Admin', 'Read', 'List', 'Write'],
    };
    const writer = {
      name: 'writer',
      credentials: [{ accessKey: 'writer', secretKey: secret }],
      actions: ['Write'],
    };
    const { lines, stderr } = await onMaster(
      's3://backup/prod',
      `
export AWS_EC2_METADATA_DISABLED=true
unset AWS_CA_BUNDLE
echo '${JSON.stringify({ identities: [user, writer] })}' >/run/users.json
mkdir /run/weed
${programPath('weed')} -logtostderr server -dir=/run/weed -ip=127.0.0.1 -ip.bind=127.0.0.1 -master.telemetry=false \\
  -master.volumeSizeLimitMB=8 -volume.max=30 -filer.localSocket=/run/filer.sock -s3.localSocket=/run/s3.sock \\
  -s3 -s3.port=8333 -s3.port.iceberg=0 -s3.config=/run/users.json >/dev/null 2>&1 &
s3() {
  rclone --config /dev/null --s3-provider Other --s3-env-auth=false --s3-endpoint http://127.0.0.1:8333 \\
    --s3-access-key-id tester --s3-secret-access-key ${secret} --low-level-retries 1 "$@"
}
soon sh -c 'ss -Hltn | grep 127.0.0.1:8333'
soon s3 copyto README.md :s3:backup/prod/${ownFolder}/etcd-1999.db
give() { printf '%s\\r\\n' 'endpoint = http://127.0.0.1:8333' "access_key_id=\${2:-tester}" "$1" >private/credentials; install; }
report 'no key' give ${secret}
report 'wrong key' give 'secret_access_key = ${secret}x'
report 'right key' give 'secret_access_key = ${secret}'
report daily backup
stat -c '%U %a' /etc/etcd/backup-credentials
sh collect.sh running local >&2 || :
grep -rlF ${secret} /etc/etcd /run/commands running
sed -i s/tester/revoked/ /etc/etcd/backup-credentials
report revoked backup
touch /run/failed
echo ': edited' >>/etc/etcd/backup-copy
report 'new key that only writes' give 'secret_access_key = ${secret}' writer
report 'unit has recovered' test ! -e /run/failed
report daily backup
tail -n 1 /etc/etcd/backup-copy
echo /etc/etcd/backup-*
s3 copy :s3:backup/prod/${ownFolder} /run/fetched
count /run/fetched
restore /run/fetched`,
    );
    expect(lines).toEqual([
      'no key: fails',
      'wrong key: fails',
      'right key: passes',
      'daily: passes',
      'root 600',
      '/etc/etcd/backup-credentials',
      'revoked: fails',
      'new key that only writes: passes',
      'unit has recovered: passes',
      'daily: passes',
      ': edited',
      '/etc/etcd/backup-copy /etc/etcd/backup-credentials',
      '4 local, 5 copied',
      'hello',
    ]);
    expect(stderr).not.toContain(secret);
  });
});

describeWith(['shellcheck'], 'the scripts that copy snapshots', () => {
  it.each(['/mnt/nas', 'ops@[fd00::9]:etcd', 's3://backup'])(
    'please shellcheck: %s',
    async (target) => {
      const unpacked = unpackBundle(designWith(target));
      onTestFinished(() => unpacked.remove());
      const scripts = ['hosts/master-1/backup-copy.sh', 'tools/install-backup-copy.sh'];
      const checked = await runProgram(programPath('shellcheck'), scripts, {
        cwd: unpacked.folder,
      });
      expect(checked).toMatchObject({ status: 0, stdout: '' });
    },
  );
});

const filesFor = (installer: InstallerId) =>
  buildBundle(designWith('s3://backup/prod', installer), { language: 'en' }).files;

it('leaves the installation of the copy to the operator, and reminds of it at the end', () => {
  const files = filesFor('kubeadm');
  const [steps, reminders] =
    files.find((file) => file.path === 'setup.sh')?.content.split('\nremind ') ?? [];
  expect(reminders).toContain('Snapshots are stored only on master-1 until');
  expect(steps).not.toContain('backup-copy');
  expect(files.find((file) => file.path.endsWith('/install.sh'))?.content).not.toContain(
    'backup-copy',
  );
});

it.each(['k3s', 'rke2'] as const)('only prints settings for S3 that %s has', (installer) => {
  const files = filesFor(installer).filter(({ content }) => /etcd-s3|backup-copy/.test(content));
  expect(files.map((file) => file.path)).toEqual(['README.md']);
  const known = readFileSync(
    path.join(import.meta.dirname, `installer-keys/${installer}-server.txt`),
    'utf8',
  );
  const keys = files[0]?.content.match(/etcd-s3[\w-]*(?=:)/g) ?? [];
  expect(keys).toContain('etcd-s3-bucket');
  expect(known.split('\n')).toEqual(expect.arrayContaining(keys));
});
