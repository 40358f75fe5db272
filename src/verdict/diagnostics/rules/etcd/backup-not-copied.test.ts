import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './backup-not-copied.ts';

const withBackupTarget = (backupTarget: string) =>
  topology()
    .stacked(3)
    .with(({ etcdClusters }) => Object.assign(etcdClusters[0]!, { backupTarget }));

ruleTester(rule, {
  valid: [
    { name: 'an example', topology: withBackupTarget('backup.example.internal') },
    { name: 'no target (reported by another rule)', topology: withBackupTarget(' ') },
    {
      name: 'an imported cluster',
      topology: withBackupTarget('s3://backup').with(({ checks, cluster }) => {
        checks.running = true;
        checks.runningVersion = cluster.kubernetesVersion;
      }),
    },
  ],
  invalid: [
    {
      name: 'a bucket',
      topology: withBackupTarget('s3://backup'),
      diagnostics: [{ messageId: 'stays', severity: 'info' }],
      fix: 'none',
    },
  ],
});
