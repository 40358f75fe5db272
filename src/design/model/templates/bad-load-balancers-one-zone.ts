import { buildTemplate, loadBalancerHost, stackedMaster } from './design.ts';
import type { Template } from './template.ts';

export const badLoadBalancersOneZone: Template = {
  id: 'bad-load-balancers-one-zone',
  title: { en: 'Both load balancers in one zone' },
  description: {
    en: 'Three stacked masters in three zones, but both load balancers in the first.',
  },
  teaches: {
    en: 'The masters and etcd survive the loss of any one zone, but if the first zone fails, clients cannot reach the API. Move one load balancer to another zone.',
  },
  good: false,
  build: () =>
    buildTemplate({
      name: 'bad-load-balancers-one-zone',
      profile: 'multi-zone',
      zones: ['a', 'b', 'c'],
      hosts: [
        loadBalancerHost(1, 'a'),
        loadBalancerHost(2, 'a'),
        stackedMaster(1, 'a'),
        stackedMaster(2, 'b'),
        stackedMaster(3, 'c'),
      ],
      etcd: { name: 'etcd-cluster', placement: 'stacked' },
      endpoint: 'vip',
    }),
};
