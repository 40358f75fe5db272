import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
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

const usedEndpointId = (design: Topology) => endpointTargetOf(indexTopology(design))?.id;
const vipDesign = () => topology().stacked(3).loadBalancers(2).vip('10.0.0.100');

ruleTester(rule, {
  valid: [
    { name: 'the only endpoint', topology: vipDesign() },
    {
      name: 'an address of a master, which another rule reports',
      topology: vipDesign().cluster({ endpoint: '10.0.0.11' }),
    },
  ],
  invalid: [
    {
      name: 'a VIP beside a name that points to one master',
      topology: vipDesign().with(addDirectEndpoint),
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
        expect(usedEndpointId(design)).toBe('vip');
      },
    },
    {
      name: 'a VIP of which clients know only one load balancer',
      topology: vipDesign().cluster({ endpoint: '10.0.0.15' }),
      diagnostics: [{ messageId: 'single', severity: 'error', targets: ['vip', 'lb2'] }],
      fix: 'suggestion',
      fixed: (design) => expect(usedEndpointId(design)).toBe('vip'),
    },
    {
      name: 'a second endpoint for others',
      topology: vipDesign().cloudLoadBalancer('other', { address: '192.0.2.1' }),
      diagnostics: [{ messageId: 'other', severity: 'info', targets: ['cloud', 'vip'] }],
      fix: 'none',
    },
    {
      name: 'a second VIP whose address clients use',
      topology: vipDesign().vip('10.0.0.101').cluster({ endpoint: '10.0.0.101' }),
      diagnostics: [{ messageId: 'other', targets: ['vip', 'vip-2'] }],
      fix: 'none',
    },
  ],
});
