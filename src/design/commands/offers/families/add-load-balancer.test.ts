import { describe, expect, it } from 'vitest';
import { applyEachOffer, countPerDomain } from '../../../../testing/edits/offered.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { extraBalancerOffers } from './add-load-balancer.ts';

describe('adding a load balancer', () => {
  it('tries one zone of each kind and joins the only VIP', () => {
    const design = topology()
      .zones(3)
      .stacked(3)
      .loadBalancers(2, { in: ['zone-a'] })
      .vip('');
    const made = applyEachOffer(extraBalancerOffers, design.build());
    expect(made.map(({ label }) => label)).toEqual([
      'Add a load balancer in zone-b',
      'Add a load balancer in zone-a',
    ]);
    expect(countPerDomain(made[0]!.after, 'load-balancer')).toEqual({ 'zone-a': 2, 'zone-b': 1 });
    const [vip] = made[0]!.after.topology.endpoints;
    expect(vip?.kind === 'vip' && vip.members).toHaveLength(3);
  });

  it('offers each of several VIPs separately', () => {
    const design = topology().stacked(3).loadBalancers(4);
    design.vip('', { members: ['lb1', 'lb2'] }).vip('', { members: ['lb3', 'lb4'] });
    const made = applyEachOffer(extraBalancerOffers, design.build());
    expect(made.map(({ label }) => label)).toEqual([
      'Add a load balancer to vip',
      'Add a load balancer to vip-2',
    ]);
    const sizes = made.map(({ after }) =>
      after.topology.endpoints.map((each) => each.kind === 'vip' && each.members.length),
    );
    expect(sizes).toEqual([
      [3, 2],
      [2, 3],
    ]);
  });

  it('offers nothing for designs without a load balancer', () => {
    expect(applyEachOffer(extraBalancerOffers, topology().stacked(3).build())).toEqual([]);
  });
});
