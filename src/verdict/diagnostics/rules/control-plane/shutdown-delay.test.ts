import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import type { LoadBalancer } from '../../../../design/model/topology.ts';
import { rule } from './shutdown-delay.ts';

const withDelay = (value: string | undefined, patch: Partial<LoadBalancer> = {}, masters = 3) =>
  topology()
    .cluster({
      apiServerOptions: value === undefined ? [] : [{ name: 'shutdown-delay-duration', value }],
    })
    .stacked(masters)
    .loadBalancers(2, patch);

ruleTester(rule, {
  valid: [
    { name: 'the default of the bundle', topology: withDelay(undefined) },
    { name: 'as long as the checks', topology: withDelay('6s') },
    { name: 'faster checks', topology: withDelay('2s', { checkInterval: 0.5 }) },
    {
      name: 'a TCP check, which ignores the delay',
      topology: withDelay('0s', { healthCheck: 'tcp' }),
    },
    { name: 'NGINX', topology: withDelay('0s', { software: 'nginx' }) },
    { name: 'one master, without a load balancer', topology: withDelay('0s', {}, 1) },
    { name: 'an invalid duration', topology: withDelay('soon') },
  ],
  invalid: [
    {
      name: 'no delay',
      topology: withDelay('0'),
      diagnostics: [
        {
          messageId: 'short',
          severity: 'info',
          targets: ['cluster', 'lb1', 'lb2'],
          data: { delay: 0, window: 6 },
        },
      ],
      fix: 'safe',
      fixed: ({ cluster }) =>
        expect(cluster.apiServerOptions).toEqual([
          { name: 'shutdown-delay-duration', value: '10s' },
        ]),
    },
    {
      name: 'checks that take longer than the default delay',
      topology: withDelay(undefined, { checkInterval: 5, checkFall: 4 }),
      diagnostics: [{ messageId: 'short', data: { delay: 15, window: 20 } }],
      fix: 'safe',
    },
    {
      name: 'slow checks in an import, whose delay is not known',
      topology: withDelay(undefined, { checkInterval: 10 }).with(({ checks }) => {
        checks.running = true;
      }),
      diagnostics: [{ messageId: 'imported', data: { window: 30 } }],
      fix: 'none',
    },
    {
      name: 'checks that take longer than any possible delay',
      topology: withDelay(undefined, { checkInterval: 10 }),
      diagnostics: [{ messageId: 'short', data: { window: 30 } }],
      fix: 'none',
    },
  ],
});
