import { describe, expect, it } from 'vitest';
import { applyEachOffer } from '../../../../testing/edits/offered.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { readyzCheckOffers } from './health-check.ts';

describe('health checks that include etcd', () => {
  it('replace NGINX and TCP checks on all load balancers', () => {
    const design = topology()
      .stacked(3)
      .loadBalancers(1)
      .loadBalancers(1, { software: 'nginx' })
      .loadBalancers(1, { healthCheck: 'tcp' });
    const [made, ...others] = applyEachOffer(readyzCheckOffers, design.build());
    expect(others).toEqual([]);
    expect(made?.label).toContain('on lb-2, lb-3');
    const checks = made!.after.loadBalancers.map((each) => [each.software, each.healthCheck]);
    expect(new Set(checks.map(String))).toEqual(new Set(['haproxy,readyz']));
  });

  it('are not offered if all load balancers have them', () => {
    expect(applyEachOffer(readyzCheckOffers, topology().loadBalancers(2).build())).toEqual([]);
  });
});
