import {
  buildTemplate,
  templateEtcdMember,
  hostPlan,
  loadBalancerHost,
  templateMaster,
} from './design.ts';
import type { Template } from './template.ts';

const spread = [
  [1, 'a'],
  [2, 'a'],
  [3, 'b'],
  [4, 'b'],
  [5, 'c'],
] as const;

export const externalFive: Template = {
  id: 'external-5-5-3-zones',
  title: { en: 'Five masters with external etcd in three zones' },
  description: {
    en: 'Five masters and five separate etcd hosts in three zones, so that each layer scales independently in a large cluster.',
  },
  good: true,
  build: () =>
    buildTemplate({
      name: 'external-5-5-3-zones',
      profile: 'multi-zone',
      zones: ['a', 'b', 'c'],
      hosts: [
        loadBalancerHost(1, 'a'),
        loadBalancerHost(2, 'b'),
        loadBalancerHost(3, 'c'),
        ...spread.map(([n, zone]) => ({
          ...hostPlan(`master-${n}`, 20 + n, zone),
          parts: [templateMaster(`master-${n}`)],
        })),
        ...spread.map(([n, zone]) => ({
          ...hostPlan(`etcd-${n}`, 30 + n, zone),
          parts: [templateEtcdMember(`etcd-${n}`)],
        })),
      ],
      etcd: { name: 'etcd-cluster', placement: 'external' },
      endpoint: 'vip',
    }),
};
