import type { EtcdCluster } from '../../../../design/model/topology.ts';
import { externalEtcd, stackedEtcdDesign } from '../../../../testing/etcd-designs.ts';
import { ruleTester } from '../../../../testing/rule-tester.ts';
import { rule } from './cert-short.ts';

const certificates = (certificateDays?: number, more: Partial<EtcdCluster> = {}) =>
  externalEtcd({ certificateDays, ...more });

ruleTester(rule, {
  valid: [
    { name: 'more than a year', topology: certificates(366) },
    {
      name: 'certificates that a job renews',
      topology: certificates(90, { certificateRenewal: true }),
    },
    { name: 'stacked etcd, whose certificates kubeadm renews', topology: stackedEtcdDesign() },
    { name: 'a learning design', topology: certificates(30).profile('learning') },
    { name: 'a cluster without members', topology: certificates(30, { members: [] }) },
  ],
  invalid: [
    {
      name: 'the default lifetime of one year',
      topology: certificates(),
      diagnostics: [
        { messageId: 'short', severity: 'warning', targets: ['etcd'], data: { days: 365 } },
      ],
      fix: 'suggestion',
    },
    {
      name: 'a shorter lifetime, without automatic renewal',
      topology: certificates(90, { certificateRenewal: false }).profile('multi-zone'),
      diagnostics: [{ messageId: 'short', data: { days: 90 } }],
      fix: 'suggestion',
    },
  ],
});
