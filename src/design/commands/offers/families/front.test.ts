import { describe, expect, it } from 'vitest';
import { applyEachOffer } from '../../../../testing/edits/offered.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { loadBalancingOffers, threeMasterOffers } from './front.ts';

describe('load balancing for masters without any', () => {
  it('offers a pair, one per master, or kube-vip', () => {
    const made = applyEachOffer(loadBalancingOffers, topology().stacked(3).build());
    expect(made.map(({ id }) => id)).toEqual([
      'front:pair',
      'front:onMasters',
      'front:kubeVip',
      'front:external',
    ]);
    const [pair, onMasters, kubeVip] = made.map(({ after }) => after);
    expect(pair?.topology.hosts).toHaveLength(5);
    expect(onMasters?.topology.hosts).toHaveLength(3);
    expect(onMasters?.loadBalancers.map(({ port }) => port)).toEqual([8443, 8443, 8443]);
    for (const index of [pair, onMasters, kubeVip]) {
      const [endpoint] = index!.topology.endpoints;
      expect(endpoint).toMatchObject({ address: expect.stringMatching(/^10\.0\.0\.\d+$/) });
    }
  });

  it("offers the provider's load balancer where VRRP does not work", () => {
    const made = applyEachOffer(
      loadBalancingOffers,
      topology().cluster({ environment: 'gcp' }).stacked(3).build(),
    );
    expect(made.map(({ after }) => after.topology.endpoints[0])).toMatchObject([
      { kind: 'cloud-lb', provider: 'gcp' },
    ]);
  });

  it('also adds masters if there is only one', () => {
    const made = applyEachOffer(threeMasterOffers, topology().stacked(1).build());
    expect(made.map(({ id }) => id)).toEqual([
      'grow-front:pair',
      'grow-front:onMasters',
      'grow-front:kubeVip',
      'grow-front:external',
    ]);
    for (const { after } of made) expect(after.etcdMembers).toHaveLength(3);
  });

  it('advises no other kind if the masters already have a load balancer', () => {
    const made = applyEachOffer(
      loadBalancingOffers,
      topology().stacked(3).loadBalancers(1).build(),
    );
    expect(made.map(({ id }) => id)).toEqual(['share-vip']);
  });
});

describe('a VIP for load balancers without one', () => {
  it('includes all of them', () => {
    const design = topology().stacked(3).loadBalancers(2).build();
    const [made] = applyEachOffer(loadBalancingOffers, design);
    expect(made?.label).toBe('Share a VIP between lb-1, lb-2');
    expect(made?.after.topology.endpoints).toMatchObject([{ members: ['lb1', 'lb2'] }]);
  });

  it('adds a second load balancer if there is only one', () => {
    const [made] = applyEachOffer(
      loadBalancingOffers,
      topology().stacked(3).loadBalancers(1).build(),
    );
    expect(made?.after.loadBalancers).toHaveLength(2);
    expect(made?.after.topology.endpoints).toMatchObject([{ members: ['lb1', 'lb-1'] }]);
  });

  it('is not offered if they have a VIP, nor in a public cloud', () => {
    const pair = () => topology().stacked(3).loadBalancers(2);
    expect(applyEachOffer(loadBalancingOffers, pair().vip('').build())).toEqual([]);
    expect(
      applyEachOffer(loadBalancingOffers, pair().cluster({ environment: 'aws' }).build()),
    ).toEqual([]);
  });
});
