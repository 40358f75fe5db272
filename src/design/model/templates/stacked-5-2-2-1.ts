import { buildTemplate, loadBalancerHost, stackedMaster } from './design.ts';
import type { Template } from './template.ts';

export const stackedFive: Template = {
  id: 'stacked-5-2-2-1',
  title: { en: 'Five stacked masters, 2+2+1' },
  description: {
    en: 'Five masters, each with its own etcd member, spread across three zones.',
  },
  good: true,
  build: () =>
    buildTemplate({
      name: 'stacked-5-2-2-1',
      profile: 'multi-zone',
      zones: ['a', 'b', 'c'],
      hosts: [
        loadBalancerHost(1, 'a'),
        loadBalancerHost(2, 'b'),
        loadBalancerHost(3, 'c'),
        stackedMaster(1, 'a'),
        stackedMaster(2, 'a'),
        stackedMaster(3, 'b'),
        stackedMaster(4, 'b'),
        stackedMaster(5, 'c'),
      ],
      etcd: { name: 'etcd-cluster', placement: 'stacked' },
      endpoint: 'vip',
    }),
};
