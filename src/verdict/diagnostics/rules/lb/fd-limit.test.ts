import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import type { LoadBalancer } from '../../../../design/model/topology.ts';
import { rule } from './fd-limit.ts';

const withBalancer = (patch: Partial<LoadBalancer>) =>
  topology().stacked(3).loadBalancers(1, patch);

ruleTester(rule, {
  valid: [
    { name: 'default limits', topology: withBalancer({}) },
    { name: 'just enough', topology: withBalancer({ maxConnections: 20_000, fileLimit: 40_064 }) },
    {
      name: 'few files for few connections',
      topology: withBalancer({ maxConnections: 400, fileLimit: 1_024 }),
    },
  ],
  invalid: [
    {
      name: 'as many files as connections',
      topology: withBalancer({ maxConnections: 20_000, fileLimit: 20_000 }),
      diagnostics: [
        { messageId: 'haproxy', severity: 'error', targets: ['lb1'], data: { needed: 40_064 } },
      ],
      fix: 'safe',
      fixed: ({ components }) =>
        expect(components.find(({ id }) => id === 'lb1')).toMatchObject({ fileLimit: 40_064 }),
    },
    {
      name: 'NGINX, which starts anyway',
      topology: withBalancer({ software: 'nginx', fileLimit: 1_024, healthCheck: 'tcp' }),
      diagnostics: [{ messageId: 'nginx', severity: 'warning' }],
      fix: 'safe',
    },
  ],
});
