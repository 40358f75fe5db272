import type { Topology } from '../../../../design/model/topology.ts';
import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './backends-incomplete.ts';

const removeLink = (id: string) => (design: Topology) => {
  design.links = design.links.filter((link) => link.id !== id);
};

ruleTester(rule, {
  valid: [
    { name: 'all masters', topology: topology().stacked(3).loadBalancers(2).vip('10.0.0.100') },
    { name: 'no master', topology: topology().loadBalancers(2).vip('10.0.0.100') },
    {
      name: 'a standby backend',
      topology: topology()
        .stacked(3)
        .loadBalancers(2)
        .with((design) => {
          const [link] = design.links;
          if (link?.kind === 'forwards') link.mode = 'standby';
        }),
    },
    {
      name: 'a cloud load balancer in front of load balancers',
      topology: topology()
        .stacked(3)
        .loadBalancers(2)
        .cloudLoadBalancer()
        .with((design) => {
          design.links = design.links.filter(({ from }) => from !== 'cloud');
          design.links.push({
            id: 'c',
            kind: 'forwards',
            from: 'cloud',
            to: 'lb1',
            mode: 'active',
          });
        }),
    },
  ],
  invalid: [
    {
      name: 'a master missing from one load balancer',
      topology: topology().stacked(3).loadBalancers(2).vip('10.0.0.100').with(removeLink('lb2-m3')),
      diagnostics: [
        {
          messageId: 'missing',
          severity: 'error',
          targets: ['lb2', 'm3'],
          data: { names: 'master-3' },
        },
      ],
      fix: 'safe',
      fixed: (design) => expect(design.links).toHaveLength(6),
    },
    {
      name: 'no backend at all, also for a cloud load balancer',
      topology: topology().stacked(3).loadBalancers(1).cloudLoadBalancer().unlinked(),
      diagnostics: [
        { messageId: 'none', targets: ['lb1', 'm1', 'm2', 'm3'] },
        { messageId: 'none', targets: ['cloud', 'm1', 'm2', 'm3'] },
      ],
      fix: 'safe',
    },
  ],
});
