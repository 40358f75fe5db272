import { ruleTester } from '../../../../testing/rule-tester.ts';
import type { InstallerId } from '../../../../design/model/installer.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './kube-vip-stays.ts';

const withKubeVip = (installer: InstallerId) =>
  topology().cluster({ installer }).stacked(3).kubeVip('10.0.0.100');

ruleTester(rule, {
  valid: [{ name: 'the static pod of kubeadm', topology: withKubeVip('kubeadm') }],
  invalid: [
    {
      name: 'RKE2',
      topology: withKubeVip('rke2'),
      diagnostics: [{ messageId: 'stays' }],
      fix: 'none',
    },
  ],
});
