import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './shared-disk.ts';

const withEtcdDisk = (etcdDisk: 'dedicated' | 'shared', ...ids: string[]) =>
  topology()
    .stacked(3)
    .workers(1)
    .with(({ hosts }) => {
      for (const host of hosts) if (ids.includes(host.id)) host.etcdDisk = etcdDisk;
    });

ruleTester(rule, {
  valid: [
    { name: 'hosts without this setting', topology: topology().stacked(3) },
    { name: 'a dedicated disk', topology: withEtcdDisk('dedicated', 'host-m1') },
    { name: 'a host without etcd', topology: withEtcdDisk('shared', 'host-w1') },
  ],
  invalid: [
    {
      name: 'shared disks',
      topology: withEtcdDisk('shared', 'host-m1', 'host-m3'),
      diagnostics: [
        { messageId: 'shared', severity: 'info', targets: ['host-m1', 'e1'] },
        { messageId: 'shared', targets: ['host-m3', 'e3'] },
      ],
      fix: 'suggestion',
    },
  ],
});
