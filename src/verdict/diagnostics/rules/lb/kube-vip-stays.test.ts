import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import type { InstallerId } from '../../../../design/model/control-plane/installer.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './kube-vip-stays.ts';

const withKubeVip = (installer: InstallerId) =>
  topology().cluster({ installer }).stacked(3).kubeVip('10.0.0.100');

const importedDesign = (installer: InstallerId) =>
  withKubeVip(installer).with(({ checks, cluster }) => {
    checks.running = true;
    checks.runningVersion = cluster.kubernetesVersion;
  });

ruleTester(rule, {
  valid: [
    { name: 'the static pod of kubeadm', topology: importedDesign('kubeadm') },
    { name: 'the manifest that Quorate writes for RKE2', topology: withKubeVip('rke2') },
  ],
  invalid: [
    {
      name: 'an imported cluster of RKE2',
      topology: importedDesign('rke2'),
      diagnostics: [{ messageId: 'stays' }],
      fix: 'none',
    },
  ],
});
