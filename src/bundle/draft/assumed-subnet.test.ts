import { expect, it } from 'vitest';
import { topology } from '../../testing/topology-builder.ts';
import { buildDesignBundle } from '../design-bundle.ts';
import { readinessOf } from './readiness.ts';

function readinessWith(address: string, ...subnets: string[]) {
  const design = topology().zones(3).stacked(3).loadBalancers(2).vip('10.0.0.100').build();
  design.cluster.endpoint = 'api.corp.test';
  design.etcdClusters[0]!.backupTarget = 's3://backup';
  for (const zone of design.failureDomains) zone.segment = 'net-1';
  design.network.hostSubnets = subnets.map((cidr) => ({ cidr, stretched: false }));
  design.hosts.find(({ name }) => name === 'lb-2')!.addresses = [address];
  return readinessOf(buildDesignBundle(design, 'en'));
}

it('is not ready while a load balancer may be outside the subnet of its VIP', () => {
  expect(readinessWith('10.0.0.99')).toBe('ready');
  expect(readinessWith('10.0.1.99')).toBe('placeholders');
  expect(readinessWith('10.0.1.99', '10.0.0.0/23')).toBe('ready');
  expect(readinessWith('10.0.1.99', '10.0.0.0/24')).toBe('errors');
});
