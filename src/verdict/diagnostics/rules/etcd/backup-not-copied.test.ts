import { ruleTester } from '../../../../testing/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './backup-not-copied.ts';

const withTarget = (backupTarget: string) =>
  topology()
    .stacked(3)
    .with(({ etcdClusters }) => Object.assign(etcdClusters[0]!, { backupTarget }));

ruleTester(rule, {
  valid: [
    { name: 'an example', topology: withTarget('backup.example.internal') },
    { name: 'no target (reported by another rule)', topology: withTarget(' ') },
    {
      name: 'an imported cluster',
      topology: withTarget('s3://backup').with(({ checks, cluster }) => {
        checks.runningVersion = cluster.kubernetesVersion;
      }),
    },
  ],
  invalid: [
    {
      name: 'a bucket',
      topology: withTarget('s3://backup'),
      diagnostics: [{ messageId: 'stays', severity: 'info' }],
      fix: 'none',
    },
  ],
});
