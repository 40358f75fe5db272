import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './colocated-workers.ts';

const withSecondWorkerOn = (host: string) =>
  topology()
    .stacked(3)
    .loadBalancers(2)
    .vip('10.0.0.100')
    .workers(2)
    .with(({ components }) => {
      components.find(({ id }) => id === 'w2')!.host = host;
    });

ruleTester(rule, {
  valid: [
    { name: 'one worker per host', topology: withSecondWorkerOn('host-w2') },
    { name: 'a worker on a master', topology: withSecondWorkerOn('host-m1') },
  ],
  invalid: [
    {
      name: 'two workers on one host',
      topology: withSecondWorkerOn('host-w1'),
      diagnostics: [
        {
          messageId: 'colocated',
          severity: 'warning',
          targets: ['host-w1', 'w1', 'w2'],
          data: { count: 2 },
        },
      ],
      fix: 'none',
    },
  ],
});
