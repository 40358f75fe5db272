import { buildTemplate, loadBalancerHost, stackedMaster, workerHost } from './design.ts';
import type { Template } from './template.ts';

export const stackedThreeZones: Template = {
  id: 'stacked-3-zones',
  title: { en: 'Three masters in three zones' },
  description: {
    en: 'Each zone has one worker and one master with stacked etcd. Load balancers in two zones share a VIP.',
  },
  good: true,
  build: () =>
    buildTemplate({
      name: 'stacked-3-zones',
      profile: 'multi-zone',
      zones: ['a', 'b', 'c'],
      hosts: [
        loadBalancerHost(1, 'a'),
        loadBalancerHost(2, 'b'),
        stackedMaster(1, 'a'),
        stackedMaster(2, 'b'),
        stackedMaster(3, 'c'),
        workerHost(1, 'a'),
        workerHost(2, 'b'),
        workerHost(3, 'c'),
      ],
      etcd: { name: 'etcd-cluster', placement: 'stacked' },
      endpoint: 'vip',
    }),
};
