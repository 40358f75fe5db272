import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './no-time-sync.ts';

const withTimeSync = (timeSync: boolean, ...ids: string[]) =>
  topology()
    .stacked(3)
    .workers(1)
    .with(({ hosts }) => {
      for (const host of hosts) if (ids.includes(host.id)) host.timeSync = timeSync;
    });

ruleTester(rule, {
  valid: [
    { name: 'hosts without this setting', topology: topology().stacked(3) },
    {
      name: 'hosts with an NTP client',
      topology: withTimeSync(true, 'host-m1', 'host-m2', 'host-m3'),
    },
    { name: 'a worker without an NTP client', topology: withTimeSync(false, 'host-w1') },
  ],
  invalid: [
    {
      name: 'a voter on a host without an NTP client',
      topology: withTimeSync(false, 'host-m2'),
      diagnostics: [{ messageId: 'drifts', severity: 'warning', targets: ['host-m2', 'e2'] }],
      fix: 'none',
    },
  ],
});
