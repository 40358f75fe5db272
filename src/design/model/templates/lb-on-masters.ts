import { buildTemplate, templateBalancer, stackedMaster } from './design.ts';
import type { Template } from './template.ts';

export const loadBalancersOnMasters: Template = {
  id: 'lb-on-masters',
  title: { en: 'Load balancers on the masters' },
  description: {
    en: 'Three hosts in three zones run everything: keepalived, HAProxy (port 8443), master and etcd.',
  },
  good: true,
  build: () =>
    buildTemplate({
      name: 'lb-on-masters',
      profile: 'multi-zone',
      zones: ['a', 'b', 'c'],
      hosts: ['a', 'b', 'c'].map((zone, at) => {
        const master = stackedMaster(at + 1, zone);
        // Port 8443, because the kube-apiserver on the same host uses 6443.
        const loadBalancer = templateBalancer(`lb-${at + 1}`, 110 - 10 * at, { port: 8443 });
        return { ...master, parts: [loadBalancer, ...master.parts] };
      }),
      etcd: { name: 'etcd-cluster', placement: 'stacked' },
      endpoint: 'vip',
    }),
};
