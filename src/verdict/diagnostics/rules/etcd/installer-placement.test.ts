import type { InstallerId } from '../../../../design/model/control-plane/installer.ts';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './installer-placement.ts';

const withExternalEtcd = (installer: InstallerId) =>
  topology().cluster({ installer }).controlPlanes(3).externalEtcd(3);
const withEtcdOnlyHost = (installer: InstallerId) =>
  topology()
    .cluster({ installer })
    .stacked(3)
    .with((design) => {
      design.components = design.components.filter(({ id }) => id !== 'm3');
    });

ruleTester(rule, {
  valid: [
    {
      name: 'stacked etcd of Talos',
      topology: topology().cluster({ installer: 'talos' }).stacked(3),
    },
    { name: 'external etcd of k0s', topology: withExternalEtcd('k0s') },
    { name: 'a server of k3s with only etcd', topology: withEtcdOnlyHost('k3s') },
  ],
  invalid: [
    {
      name: 'external etcd of Talos',
      topology: withExternalEtcd('talos').kubeVip('10.0.0.100'),
      diagnostics: [{ messageId: 'external' }],
      fix: 'suggestion',
    },
    {
      name: 'a member of k0s without a master',
      topology: withEtcdOnlyHost('k0s'),
      diagnostics: [{ messageId: 'alone' }],
      fix: 'suggestion',
    },
  ],
});
