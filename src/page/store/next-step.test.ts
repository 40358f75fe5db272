import { describe, expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { templates } from '../../design/model/templates/registry.ts';
import { clickPalette, followSteps } from './follow-steps.ts';
import { topology } from '../../testing/topology-builder.ts';
import { nextStep, presentParts } from './next-step.ts';
import { itemKind, paletteItems } from './place-item.ts';

describe('the next steps', () => {
  it.each(paletteItems.map((item) => [itemKind(item), item] as const))(
    'lead from one %s to an API that works',
    (_kind, item) => {
      expect(followSteps(clickPalette([item])).intact.api).not.toBe('unavailable');
    },
  );

  it('give each master an etcd member at once', () => {
    const design = topology().controlPlanes(3).loadBalancers(1).build();
    expect(nextStep(indexTopology(design))).toMatchObject({ part: 'etcd', count: 3 });
    expect(followSteps({ topology: design }).steps).toEqual(['etcd']);
  });

  it('add a load balancer to a VIP that none can hold', () => {
    const { topology: design } = clickPalette([
      { make: 'component', kind: 'control-plane' },
      { make: 'component', kind: 'etcd' },
      { make: 'endpoint', kind: 'vip' },
    ]);
    expect([...presentParts(indexTopology(design))]).toEqual([
      ['endpoint', true],
      ['load-balancer', false],
      ['control-plane', true],
      ['etcd', true],
    ]);
    expect(followSteps({ topology: design }).steps).toEqual(['load-balancer']);
  });

  it('need no load balancer where another endpoint leads to the masters', () => {
    const design = topology().controlPlanes(3).kubeVip('10.0.0.9').build();
    expect([...presentParts(indexTopology(design)).keys()]).not.toContain('load-balancer');
    expect(followSteps({ topology: design }).steps).toEqual(['etcd']);
  });

  it('add links only if the API does not work without them', () => {
    const design = topology().stacked(3).loadBalancers(2).vip('10.0.0.9').unlinked().build();
    expect(followSteps({ topology: design }).steps).toEqual(['links']);
    const [kept, ...others] = topology().stacked(3).loadBalancers(2).vip('10.0.0.9').build().links;
    expect(others).not.toEqual([]);
    expect(followSteps({ topology: { ...design, links: [kept!] } }).steps).toEqual([]);
  });

  // Two templates show load balancers without a complete control plane behind them.
  const complete = templates.filter(
    ({ id }) => id !== 'seed-vrrp-pair' && id !== 'seed-load-balanced-masters',
  );
  it.each(complete.map(({ id, build }) => [id, build] as const))(
    'are none for the template %s',
    (_id, build) => {
      expect(followSteps({ topology: build() }).steps).toEqual([]);
    },
  );
});
