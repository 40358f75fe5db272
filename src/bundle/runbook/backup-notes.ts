import { localizedTexts, message, type Message } from '../../design/model/message.ts';
import { command } from '../../format/shell.ts';
import { inlineCode } from '../../report/blocks/inline.ts';
import { backupHostsByCluster, backupInstallerPath } from '../etcd/backup-copy.ts';
import type { BundleFile, ExportContext } from '../exporter.ts';
import { keyCopy, usesEncryptionKeys } from '../shell/encryption.ts';

const texts = localizedTexts({
  daily: 'Every day, a timer saves a snapshot to `/var/backups/etcd` on each member’s host.',
  install:
    'Snapshots are stored only on {hosts} until you install the script that copies them to {target}. To install it, run the following command in the bundle directory. Run it again whenever you change the credentials, or add or reinstall a member: {command}',
  write:
    'Snapshots are stored only on {hosts}. To copy them elsewhere, create the executable script `/etc/etcd/backup-copy` there. It receives the snapshot’s path as `$1`. Quorate generates this script for you if the backup target is a mounted directory, `user@host:path` or `s3://bucket/path`. For an NFS share, mount it and specify the mount point.',
  target:
    'In the design, the backup target for “{cluster}” is {target}. The script must copy the snapshots there.',
  folder: 'First mount that directory on each of these hosts.',
  ssh: '`private/credentials` must be an SSH private key file without a passphrase. The target directory must already exist.',
  s3: 'First install rclone on these hosts. `private/credentials` must be a file with the lines `endpoint = URL`, `access_key_id = ID`, `secret_access_key = KEY` and, if needed, `region = NAME`.',
  keys: 'A snapshot contains every Secret, but the scripts do not back up the cluster’s private keys. To be able to restore on new hosts, keep a copy of {paths} from one master in a safe place.',
  secretsKey:
    'Also keep every `{copy}` file. `setup.sh` saves the encryption key for Secrets in these files.',
  authority: 'Also keep this bundle’s `pki/out`, which contains the etcd CA key.',
});

/** What the README, the runbook and the last lines of `setup.sh` say about backups. */
export function backupNotes(context: ExportContext, written: readonly BundleFile[]): Message[] {
  const groups = backupHostsByCluster(context, written);
  if (groups.length === 0) return [];
  return [
    message(texts.daily),
    ...groups.flatMap(({ cluster: { name, backupTarget = '' }, hosts, target }) => {
      const data = {
        cluster: name,
        hosts: hosts.map((at) => at.name),
        target: inlineCode(backupTarget),
      };
      if (target === undefined) {
        return [texts.write, ...(backupTarget.trim() === '' ? [] : [texts.target])].map((text) =>
          message(text, data),
        );
      }
      const input = target.kind === 'folder' ? '/dev/null' : 'private/credentials';
      const line = `${command('sh', backupInstallerPath, ...data.hosts)} <${input}`;
      return [
        message(texts.install, { ...data, command: inlineCode(line) }),
        message(texts[target.kind]),
      ];
    }),
    message(texts.keys, { paths: inlineCode('/etc/kubernetes/pki') }),
    ...(usesEncryptionKeys(context.index.topology.cluster)
      ? [message(texts.secretsKey, { copy: keyCopy('TIME') })]
      : []),
    ...(context.site.externalClusters.length > 0 ? [message(texts.authority)] : []),
  ];
}
