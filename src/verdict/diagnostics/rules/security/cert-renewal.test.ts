import { externalEtcd, stackedEtcdDesign } from '../../../../testing/designs/etcd-designs.ts';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { rule } from './cert-renewal.ts';

ruleTester(rule, {
  valid: [
    {
      name: 'certificates that a job renews',
      topology: externalEtcd({ certificateDays: 730, certificateRenewal: true }),
    },
    { name: 'one year, which is a warning', topology: externalEtcd({ certificateDays: 365 }) },
    { name: 'stacked etcd, whose certificates kubeadm renews', topology: stackedEtcdDesign() },
    {
      name: 'an installer that chooses the lifetime',
      topology: externalEtcd({ certificateDays: 730 }).cluster({ installer: 'kubespray' }),
    },
  ],
  invalid: [
    {
      name: 'more than a year, without automatic renewal',
      topology: externalEtcd({ certificateDays: 366, certificateRenewal: false }),
      diagnostics: [
        { messageId: 'manual', severity: 'info', targets: ['etcd'], data: { days: 366 } },
      ],
      fix: 'suggestion',
    },
  ],
});
