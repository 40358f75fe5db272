import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import type { LoadBalancer } from '../../../../design/model/topology.ts';
import { rule } from './maxconn.ts';

const withPlannedNodes = (plannedNodes: number, patch: Partial<LoadBalancer> = {}) =>
  topology().cluster({ plannedNodes }).stacked(3).loadBalancers(1, patch);

ruleTester(rule, {
  valid: [
    { name: 'default limit', topology: topology().stacked(3).workers(20).loadBalancers(1) },
    { name: 'as many nodes as the default allows', topology: withPlannedNodes(760) },
    { name: 'just enough', topology: withPlannedNodes(100, { maxConnections: 1_400 }) },
  ],
  invalid: [
    {
      name: 'more nodes than the default allows',
      topology: withPlannedNodes(5_000),
      diagnostics: [
        {
          messageId: 'few',
          severity: 'warning',
          targets: ['lb1'],
          data: { connections: 8_000, nodes: 5_000, needed: 50_400 },
        },
      ],
      fix: 'safe',
      fixed: ({ components }) =>
        expect(components.find(({ id }) => id === 'lb1')).toMatchObject({
          maxConnections: 51_000,
          fileLimit: 102_064,
        }),
    },
    {
      name: 'a limit below what the nodes in the design need',
      topology: topology().stacked(3).workers(7).loadBalancers(1, { maxConnections: 499 }),
      diagnostics: [{ messageId: 'few', data: { nodes: 10, needed: 500 } }],
      fix: 'safe',
      fixed: ({ components }) =>
        expect(components.find(({ id }) => id === 'lb1')).toMatchObject({ maxConnections: 1_000 }),
    },
  ],
});
