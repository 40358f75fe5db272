import { localizedTexts, message, type Message } from '../../design/model/message.ts';
import { command } from '../../format/shell.ts';
import { inlineCode } from '../../report/blocks/inline.ts';
import { backupHostsByCluster, backupInstallerPath } from '../etcd/backup-copy.ts';
import type { BundleFile, ExportContext } from '../exporter.ts';
import { keyCopy, usesEncryptionKeys } from '../shell/encryption.ts';

const texts = localizedTexts({
  daily: 'Every day, a timer saves a snapshot to `/var/backups/etcd` on each member’s host.',
  install:
    'Snapshots stay on {hosts} until you install the script that copies them to {target}. Run this in the bundle’s folder, also with new credentials and after you add or reinstall a member: {command}',
  write:
    'Snapshots stay on {hosts} until you write the executable script `/etc/etcd/backup-copy` there, which gets a snapshot as `$1`. The bundle brings that script if the backup target is a mounted folder, `user@host:path` or `s3://bucket/path`. For an NFS share, mount it and name its folder.',
  target:
    'Backup target of “{cluster}” in the design: {target}. The script must copy the snapshots there.',
  folder: 'First mount that folder on each of these hosts.',
  ssh: '`private/credentials` is a file with a private ssh key without a passphrase. The target’s folder must exist.',
  s3: 'First install rclone on these hosts. `private/credentials` is a file with the lines `endpoint = URL`, `access_key_id = ID`, `secret_access_key = KEY` and, if needed, `region = NAME`.',
  keys: 'A snapshot has every Secret, but no script copies the keys. For a restore on new hosts, keep {paths} of one master in a safe location.',
  secretsKey: 'Also keep every `{copy}`, in which `setup.sh` saves the key for Secrets.',
  authority: 'Also keep `pki/out` of this bundle, which has the key of etcd’s CA.',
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
