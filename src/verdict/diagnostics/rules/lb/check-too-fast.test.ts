import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import type { LoadBalancer, VipEndpoint } from '../../../../design/model/topology.ts';
import { rule } from './check-too-fast.ts';

const withVip = (patch: Partial<VipEndpoint>, balancer: Partial<LoadBalancer> = {}) =>
  topology().stacked(3).loadBalancers(2, balancer).vip('10.0.0.100', patch);

ruleTester(rule, {
  valid: [
    { name: 'the fast check of the load balancer alone', topology: withVip({ checkInterval: 1 }) },
    {
      name: 'a slower check that includes the masters',
      topology: withVip({ check: 'backends', checkFall: 4 }),
    },
    {
      name: 'an even faster HAProxy',
      topology: withVip({ check: 'backends' }, { checkInterval: 1 }),
    },
    { name: 'NGINX', topology: withVip({ check: 'backends' }, { software: 'nginx' }) },
  ],
  invalid: [
    {
      name: 'a check that includes the masters, as fast as HAProxy',
      topology: withVip({ check: 'backends' }),
      diagnostics: [
        {
          messageId: 'fast',
          severity: 'warning',
          targets: ['vip', 'lb1', 'lb2'],
          data: { seconds: 6, haproxy: 6 },
        },
      ],
      fix: 'safe',
      fixed: ({ endpoints: [endpoint] }) => expect(endpoint).toMatchObject({ checkFall: 4 }),
    },
    {
      name: 'HAProxy too slow for any number of checks',
      topology: withVip(
        { check: 'backends', checkInterval: 1 },
        { checkInterval: 60, checkFall: 20 },
      ),
      diagnostics: [{ messageId: 'fast', data: { seconds: 3, haproxy: 1_200 } }],
      fix: 'none',
    },
  ],
});
