import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './undefined.ts';

ruleTester(rule, {
  valid: [
    { name: 'every host in a zone', topology: topology().zones(3).stacked(3) },
    {
      name: 'a master without a zone, which is a question',
      topology: topology()
        .zones(3)
        .stacked(3)
        .with(({ hosts }) => delete hosts[2]?.failureDomain),
    },
    { name: 'an empty canvas', topology: topology() },
    { name: 'an empty host', topology: topology().zones(1).host('spare') },
    {
      name: 'a rack inside a zone',
      topology: topology()
        .zones(1)
        .domain('rack', 'rack-1', 'zone-a')
        .stacked(1, { in: ['rack-1'] }),
    },
  ],
  invalid: [
    {
      name: 'workers without a zone, reported once',
      topology: topology()
        .zones(3)
        .stacked(3)
        .kubeVip('10.0.0.100')
        .workers(2)
        .with((design) => {
          for (const host of design.hosts.slice(3)) delete host.failureDomain;
        }),
      diagnostics: [
        { messageId: 'hosts', severity: 'info', data: { hosts: 'worker-1, worker-2' } },
      ],
      fix: 'none',
    },
    {
      name: 'no zone at all, reported once',
      topology: topology().stacked(3).loadBalancers(2).vip('10.0.0.100'),
      diagnostics: [
        { messageId: 'none', severity: 'info', targets: ['cluster'], data: { hosts: 5 } },
      ],
      fix: 'none',
    },
  ],
});
