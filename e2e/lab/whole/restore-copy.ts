import { backupInstallerPath } from '../../../src/bundle/etcd/backup-copy.ts';
import { parseBackupTarget } from '../../../src/design/site/backup-target.ts';
import { LabError } from '../lab-error.ts';
import { typeChapter } from './chapters.ts';
import { typeCommand } from './setup-plays.ts';
import type { WholeStage } from './stage.ts';

/** Installs the copying of snapshots, deletes all local snapshots, and restores a copy. */
export async function restoreFromCopy(stage: WholeStage): Promise<void> {
  const { site, topology } = stage.design;
  const members = site.hosts.flatMap(({ etcd, name }) => (etcd === undefined ? [] : name));
  const [target] = topology.etcdClusters.map((etcd) => parseBackupTarget(etcd));
  if (target?.kind !== 'ssh') throw new LabError('This play needs a backup target user@host:path.');
  await typeCommand(stage, `sh ${backupInstallerPath} ${members.join(' ')} </root/.ssh/id_ed25519`);
  const secret = `secret-${Date.now()}`;
  await stage.kubectl(`create secret generic ${secret} --from-literal kept=yes`);
  for (const name of members) {
    await stage.hosts.sh(name, 'systemctl start etcd-backup.service; rm /var/backups/etcd/*.db');
  }
  await stage.kubectl(`delete secret ${secret}`);
  const printNewest = `cat "$(ls -t ${target.path}/*/*/etcd-*.db | head -n 1)"`;
  await typeCommand(
    stage,
    `ssh ${target.login} '${printNewest}' >private/copy.db && ./on ${members[0]} --send private/copy.db`,
  );
  await typeChapter(stage, 'Rehearse the restore', { snapshot: 'copy.db' });
  await stage.settle();
  const found = await stage.kubectl(`get secret ${secret} --ignore-not-found -o name`);
  if (found === '') stage.fault('The copy did not bring a deleted Secret back.');
}
