import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './timeout-short.ts';

const withIdleTimeout = (idleTimeout?: number, software: 'haproxy' | 'nginx' = 'haproxy') =>
  topology()
    .stacked(3)
    .loadBalancers(1, { software, ...(idleTimeout === undefined ? {} : { idleTimeout }) });

ruleTester(rule, {
  valid: [
    { name: 'default timeout', topology: withIdleTimeout() },
    { name: 'ten minutes', topology: withIdleTimeout(600) },
    { name: 'a year', topology: withIdleTimeout(31_536_000) },
  ],
  invalid: [
    {
      name: 'the 35 s from a guide',
      topology: withIdleTimeout(35),
      diagnostics: [
        { messageId: 'short', severity: 'warning', targets: ['lb1'], data: { seconds: 35 } },
      ],
      fix: 'safe',
      fixed: ({ components }) =>
        expect(components.find(({ id }) => id === 'lb1')).toMatchObject({ idleTimeout: 14_400 }),
    },
    {
      name: 'the 3 s from a guide, with NGINX',
      topology: withIdleTimeout(3, 'nginx'),
      diagnostics: [{ messageId: 'short', data: { seconds: 3 } }],
      fix: 'safe',
    },
  ],
});
