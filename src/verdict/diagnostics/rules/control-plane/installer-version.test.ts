import type { InstallerId } from '../../../../design/model/control-plane/installer.ts';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './installer-version.ts';

const installing = (installer: InstallerId, kubernetesVersion: string) =>
  topology().cluster({ installer, kubernetesVersion }).stacked(3);

ruleTester(rule, {
  valid: [
    { name: 'a version that Kubespray has', topology: installing('kubespray', '1.36.4') },
    { name: 'the newest version with kubeadm', topology: installing('kubeadm', '1.37.4') },
    { name: 'an older release of k3s', topology: installing('k3s', '1.33.1') },
    {
      name: 'the version that the cluster already runs',
      topology: installing('kubespray', '1.33.1').with(({ checks }) => {
        checks.running = true;
        checks.runningVersion = '1.33.1';
      }),
    },
  ],
  invalid: [
    {
      name: 'a version that is too new for Kubespray',
      topology: installing('kubespray', '1.37.4'),
      diagnostics: [{ messageId: 'lacks' }],
      fix: 'suggestion',
    },
    {
      name: 'a version that is too old for kubeasz',
      topology: installing('kubeasz', '1.32.1'),
      diagnostics: [{ messageId: 'lacks' }],
      fix: 'suggestion',
    },
    {
      name: 'a version that k3s may not have yet',
      topology: installing('k3s', '1.37.14'),
      diagnostics: [{ messageId: 'unknown', severity: 'info' }],
      fix: 'suggestion',
    },
  ],
});
