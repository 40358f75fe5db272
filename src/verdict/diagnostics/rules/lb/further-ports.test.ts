import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import type { InstallerId } from '../../../../design/model/control-plane/installer.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './further-ports.ts';

const withExternalBalancer = (installer: InstallerId) =>
  topology().cluster({ installer }).stacked(3).externalLoadBalancer();

const withCloudBalancer = (provider: 'aws' | 'other') =>
  topology().cluster({ installer: 'rke2' }).stacked(3).cloudLoadBalancer(provider);

ruleTester(rule, {
  valid: [
    { name: 'a load balancer from the exported Terraform', topology: withCloudBalancer('aws') },
    { name: 'k3s, which has one port', topology: withExternalBalancer('k3s') },
    {
      name: 'a VIP on the masters',
      topology: topology().cluster({ installer: 'rke2' }).stacked(3).kubeVip('10.0.0.100'),
    },
  ],
  invalid: [
    ...(['rke2', 'k0s'] as const).map((installer) => ({
      name: `${installer} behind an external load balancer`,
      topology: withExternalBalancer(installer),
      diagnostics: [{ messageId: 'outside' }],
      fix: 'none' as const,
    })),
    {
      name: 'a cloud without Terraform',
      topology: withCloudBalancer('other'),
      diagnostics: [{ messageId: 'outside' }],
      fix: 'none',
    },
    {
      name: 'a cloud load balancer that already runs',
      topology: withCloudBalancer('aws').with(({ checks, cluster }) => {
        checks.running = true;
        checks.runningVersion = cluster.kubernetesVersion;
      }),
      diagnostics: [{ messageId: 'outside' }],
      fix: 'none',
    },
    {
      name: 'a name behind which no file shows anything',
      topology: topology()
        .cluster({ installer: 'rke2' })
        .stacked(3)
        .with(({ endpoints, checks }) => {
          endpoints.push({ kind: 'dns', id: 'api', name: 'api.example.org' });
          checks.unknown = [{ fact: 'load-balancers' }];
        }),
      diagnostics: [{ messageId: 'unseen' }],
      fix: 'none',
    },
  ],
});
