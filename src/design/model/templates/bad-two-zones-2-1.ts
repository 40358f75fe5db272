import { buildTemplate, loadBalancerHost, stackedMaster } from './design.ts';
import type { Template } from './template.ts';

export const badTwoZones: Template = {
  id: 'bad-two-zones-2-1',
  title: { en: 'Three masters in two zones' },
  description: { en: 'Three stacked masters in two zones, with a load balancer in each.' },
  teaches: {
    en: 'If the zone with two of the three etcd members fails, etcd loses quorum. However you split the members across two zones, losing one of the zones breaks quorum. Put the third member in a third zone.',
  },
  good: false,
  build: () =>
    buildTemplate({
      name: 'bad-two-zones-2-1',
      profile: 'multi-zone',
      zones: ['a', 'b'],
      hosts: [
        loadBalancerHost(1, 'a'),
        loadBalancerHost(2, 'b'),
        stackedMaster(1, 'a'),
        stackedMaster(2, 'a'),
        stackedMaster(3, 'b'),
      ],
      etcd: { name: 'etcd-cluster', placement: 'stacked' },
      endpoint: 'vip',
    }),
};
