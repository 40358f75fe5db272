import type { EtcdCluster } from '../../../../design/model/topology.ts';
import { externalEtcd, stackedEtcdDesign } from '../../../../testing/designs/etcd-designs.ts';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { rule } from './cert-short.ts';

const withCertificateDays = (certificateDays?: number, more: Partial<EtcdCluster> = {}) =>
  externalEtcd({ certificateDays, ...more });

ruleTester(rule, {
  valid: [
    { name: 'more than a year', topology: withCertificateDays(366) },
    {
      name: 'certificates that a job renews',
      topology: withCertificateDays(90, { certificateRenewal: true }),
    },
    { name: 'stacked etcd, whose certificates kubeadm renews', topology: stackedEtcdDesign() },
    { name: 'a learning design', topology: withCertificateDays(30).profile('learning') },
    { name: 'a cluster without members', topology: withCertificateDays(30, { members: [] }) },
  ],
  invalid: [
    {
      name: 'the default lifetime of one year',
      topology: withCertificateDays(),
      diagnostics: [
        { messageId: 'short', severity: 'warning', targets: ['etcd'], data: { days: 365 } },
      ],
      fix: 'suggestion',
    },
    {
      name: 'a shorter lifetime, without automatic renewal',
      topology: withCertificateDays(90, { certificateRenewal: false }).profile('multi-zone'),
      diagnostics: [{ messageId: 'short', data: { days: 90 } }],
      fix: 'suggestion',
    },
  ],
});
