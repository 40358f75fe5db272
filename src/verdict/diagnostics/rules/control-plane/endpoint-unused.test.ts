import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { endpointTargetOf } from '../../../../design/graph/endpoint-target.ts';
import { indexTopology } from '../../../../design/graph/topology-index.ts';
import type { Topology } from '../../../../design/model/topology.ts';
import { rule } from './endpoint-unused.ts';

/** Adds a leftover endpoint that points directly to the first master. */
function addDirectEndpoint(design: Topology): void {
  design.endpoints.unshift({ kind: 'direct', id: 'old', name: 'k8s-api' });
  design.links.push({ kind: 'forwards', id: 'old-m1', from: 'old', to: 'm1', mode: 'active' });
}

const usedBy = (design: Topology) => endpointTargetOf(indexTopology(design))?.id;
const pair = () => topology().stacked(3).loadBalancers(2).vip('10.0.0.100');

ruleTester(rule, {
  valid: [
    { name: 'the only endpoint', topology: pair() },
    {
      name: 'an address of a master, which another rule reports',
      topology: pair().cluster({ endpoint: '10.0.0.11' }),
    },
  ],
  invalid: [
    {
      name: 'a VIP beside a name that points to one master',
      topology: pair().with(addDirectEndpoint),
      diagnostics: [
        {
          messageId: 'single',
          severity: 'error',
          targets: ['vip', 'old'],
          data: { endpoint: 'vip', used: 'k8s-api' },
        },
      ],
      fix: 'suggestion',
      fixed: (design) => {
        expect(design.endpoints.map(({ id }) => id)).toEqual(['vip']);
        expect(usedBy(design)).toBe('vip');
      },
    },
    {
      name: 'a VIP of which clients know only one load balancer',
      topology: pair().cluster({ endpoint: '10.0.0.15' }),
      diagnostics: [{ messageId: 'single', severity: 'error', targets: ['vip', 'lb2'] }],
      fix: 'suggestion',
      fixed: (design) => expect(usedBy(design)).toBe('vip'),
    },
    {
      name: 'a second endpoint for others',
      topology: pair().cloudLoadBalancer('other', { address: '192.0.2.1' }),
      diagnostics: [{ messageId: 'other', severity: 'info', targets: ['cloud', 'vip'] }],
      fix: 'none',
    },
    {
      name: 'a second VIP whose address clients use',
      topology: pair().vip('10.0.0.101').cluster({ endpoint: '10.0.0.101' }),
      diagnostics: [{ messageId: 'other', targets: ['vip', 'vip-2'] }],
      fix: 'none',
    },
  ],
});
