import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './no-backup.ts';

const withBackupTarget = (target: string | undefined) =>
  topology()
    .stacked(3)
    .with(({ etcdClusters: [cluster] }) => {
      if (cluster && target === undefined) delete cluster.backupTarget;
      else if (cluster) Object.assign(cluster, { backupTarget: target });
    });

ruleTester(rule, {
  valid: [
    { name: 'a bucket', topology: withBackupTarget('s3://backups/etcd') },
    { name: 'a learning design', topology: withBackupTarget(undefined).profile('learning') },
    {
      name: 'a cluster without members (reported by another rule)',
      topology: withBackupTarget(undefined).with(({ etcdClusters: [cluster] }) => {
        if (cluster) cluster.members = [];
      }),
    },
    { name: 'a design without etcd', topology: topology().loadBalancers(2) },
  ],
  invalid: [
    {
      name: 'not set',
      topology: withBackupTarget(undefined),
      diagnostics: [{ messageId: 'none', severity: 'warning', targets: ['etcd'] }],
      fix: 'none',
    },
    ...['root@master-1:/backup', 'sftp://ops@master-2:22/backup', 'master-3'].map((target) => ({
      name: `on a member: ${target}`,
      topology: withBackupTarget(target),
      diagnostics: [{ messageId: 'member' }],
      fix: 'none' as const,
    })),
    {
      name: 'only spaces',
      topology: withBackupTarget('  ').profile('multi-zone'),
      diagnostics: [{ messageId: 'none', severity: 'warning' }],
      fix: 'none',
    },
    {
      name: 'only the snapshots of k3s',
      topology: withBackupTarget(undefined).cluster({ installer: 'k3s' }),
      diagnostics: [{ messageId: 'local' }],
      fix: 'none',
    },
  ],
});
