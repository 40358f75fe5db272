import { topology } from '../../../../testing/topology-builder.ts';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { rule } from './plugin-untested.ts';

const design = (podNetwork: string, kubernetesVersion: string) =>
  topology().cluster({ podNetwork, kubernetesVersion }).stacked(3);

ruleTester(rule, {
  valid: [
    { name: 'Calico with Kubernetes 1.36', topology: design('calico', '1.36.4') },
    { name: 'Cilium with Kubernetes 1.36', topology: design('cilium', '1.36.4') },
    {
      name: 'the Calico of Kubespray',
      topology: design('calico', '1.37.4').cluster({ installer: 'kubespray' }),
    },
    {
      name: 'a running cluster',
      topology: design('calico', '1.37.4').with(({ checks }) => void (checks.running = true)),
    },
  ],
  invalid: ['calico', 'cilium'].map((plugin) => ({
    name: `${plugin} with Kubernetes 1.37`,
    topology: design(plugin, '1.37.4'),
    diagnostics: [{ messageId: 'newer', severity: 'info' }],
    fix: 'none',
  })),
});
