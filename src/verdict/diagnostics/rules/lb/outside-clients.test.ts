import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './outside-clients.ts';

ruleTester(rule, {
  valid: [
    {
      name: 'a load balancer for clients outside',
      topology: topology().stacked(3).nodeProxy().externalLoadBalancer(),
    },
    { name: 'a single master', topology: topology().stacked(1).nodeProxy() },
    { name: 'no proxy on the nodes', topology: topology().stacked(3) },
  ],
  invalid: [
    {
      name: 'no other endpoint',
      topology: topology().stacked(3).nodeProxy(),
      diagnostics: [
        {
          messageId: 'one',
          severity: 'info',
          targets: ['proxy', 'm1'],
          data: { master: 'master-1' },
        },
      ],
      fix: 'suggestion',
    },
    {
      name: 'a direct endpoint with k3s',
      topology: topology()
        .cluster({ installer: 'k3s' })
        .stacked(3)
        .with(({ endpoints, links }) => {
          endpoints.push({ kind: 'direct', id: 'api', name: 'api' });
          links.push({ id: 'to-m1', kind: 'forwards', from: 'api', to: 'm1', mode: 'active' });
        }),
      diagnostics: [{ messageId: 'direct', severity: 'info', targets: ['api', 'm1'] }],
      fix: 'suggestion',
    },
  ],
});
