import { describe, expect, it } from 'vitest';
import { applyEachOffer } from '../../../../testing/edits/offered.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { balancerOnMasterOffers } from './on-masters.ts';

describe('load balancers on the masters', () => {
  it('replace those on separate hosts', () => {
    const design = topology().stacked(3).loadBalancers(2).vip('10.0.0.9').build();
    const [made] = applyEachOffer(balancerOnMasterOffers, design);
    expect(made?.label).toContain('port 8443');
    expect(made?.after.topology.hosts).toHaveLength(3);
    const [vip] = made!.after.topology.endpoints;
    expect(vip).toMatchObject({ address: '10.0.0.9', members: ['lb-1', 'lb-2', 'lb-3'] });
  });

  it('are not offered for shared hosts, other endpoints or a single master', () => {
    const pair = (masters: number) => topology().stacked(masters).loadBalancers(2);
    expect(applyEachOffer(balancerOnMasterOffers, pair(1).vip('').build())).toEqual([]);
    expect(applyEachOffer(balancerOnMasterOffers, pair(3).vip('').kubeVip('').build())).toEqual([]);
    const shared = topology().stacked(3).loadBalancersOnMasters().vip('');
    expect(applyEachOffer(balancerOnMasterOffers, shared.build())).toEqual([]);
  });
});
