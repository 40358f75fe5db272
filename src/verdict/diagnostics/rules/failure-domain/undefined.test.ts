import { ruleTester } from '../../../../testing/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './undefined.ts';

ruleTester(rule, {
  valid: [
    { name: 'every host in a zone', topology: topology().zones(3).stacked(3) },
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
      name: 'one host without a zone',
      topology: topology()
        .zones(3)
        .stacked(3)
        .loadBalancers(2)
        .vip('10.0.0.100')
        .with((design) => delete design.hosts[2]?.failureDomain),
      diagnostics: [{ messageId: 'hosts', severity: 'info', targets: ['host-m3'] }],
      fix: 'none',
    },
    {
      name: 'several hosts without a zone, reported once',
      topology: topology()
        .zones(3)
        .stacked(3)
        .loadBalancers(2)
        .vip('10.0.0.100')
        .with((design) => {
          for (const host of design.hosts.slice(1, 3)) delete host.failureDomain;
        }),
      diagnostics: [
        {
          messageId: 'hosts',
          targets: ['host-m2', 'host-m3'],
          data: { hosts: 'master-2, master-3' },
        },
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
