import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './critical-domain.ts';

ruleTester(rule, {
  valid: [
    {
      name: 'two racks',
      topology: topology()
        .domain('rack', 'rack-1')
        .domain('rack', 'rack-2')
        .controlPlanes(3, { in: ['rack-1', 'rack-2'] })
        .externalEtcd(3),
    },
    {
      name: 'one master (reported by another rule)',
      topology: topology()
        .domain('rack', 'rack-1')
        .controlPlanes(1, { in: ['rack-1'] }),
    },
    {
      name: 'a rack with the masters and their stacked etcd (reported by another rule)',
      topology: topology()
        .domain('rack', 'rack-1')
        .stacked(3, { in: ['rack-1'] }),
    },
    {
      name: 'a zone that the API does not survive (reported by another rule)',
      topology: topology()
        .zones(3)
        .controlPlanes(3, { in: ['zone-a'] })
        .externalEtcd(3)
        .loadBalancers(2)
        .vip('10.0.0.100'),
    },
  ],
  invalid: [
    {
      name: 'all masters in one of two racks',
      topology: topology()
        .domain('rack', 'rack-1')
        .domain('rack', 'rack-2')
        .controlPlanes(3, { in: ['rack-1'] })
        .externalEtcd(3)
        .loadBalancers(2)
        .vip('10.0.0.100'),
      diagnostics: [
        { messageId: 'critical', severity: 'warning', targets: ['rack-1', 'm1', 'm2', 'm3'] },
      ],
      fix: 'suggestion',
    },
    {
      name: 'all masters on one hypervisor, an error in production',
      topology: topology()
        .domain('hypervisor', 'vmhost-1')
        .controlPlanes(2, { in: ['vmhost-1'] })
        .externalEtcd(3)
        .loadBalancers(2)
        .vip('10.0.0.100'),
      diagnostics: [
        { messageId: 'critical', severity: 'error', targets: ['vmhost-1', 'm1', 'm2'] },
      ],
      fix: 'suggestion',
    },
  ],
});
