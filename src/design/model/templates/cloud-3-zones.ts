import { buildTemplate, stackedMaster, workerHost } from './design.ts';
import type { Template } from './template.ts';

export const cloudThreeZones: Template = {
  id: 'cloud-3-zones',
  title: { en: 'Three masters in three zones on AWS' },
  description: {
    en: 'An AWS Network Load Balancer in front of one stacked master in each zone.',
  },
  good: true,
  build: () =>
    buildTemplate({
      name: 'cloud-3-zones',
      profile: 'multi-zone',
      zones: ['a', 'b', 'c'],
      hosts: [
        stackedMaster(1, 'a'),
        stackedMaster(2, 'b'),
        stackedMaster(3, 'c'),
        workerHost(1, 'a'),
        workerHost(2, 'b'),
        workerHost(3, 'c'),
      ],
      etcd: { name: 'etcd-cluster', placement: 'stacked' },
      // One subnet per zone, because an AWS subnet cannot span zones.
      separateSubnets: true,
      endpoint: 'cloud-lb',
      cluster: { environment: 'aws' },
    }),
};
