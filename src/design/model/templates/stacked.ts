import {
  buildTemplate,
  templateEtcdMember,
  hostPlan,
  templateBalancer,
  templateMaster,
} from './design.ts';
import type { Template } from './template.ts';

/** etcd on the masters, for small and medium clusters. Source: third diagram of “服务高可用设计”. */
export const stackedTemplate: Template = {
  id: 'stacked',
  title: { en: 'Three masters with stacked etcd' },
  description: {
    en: 'Three hosts, each with a master and its own etcd member, behind one load balancer.',
  },
  good: false,
  build: () =>
    buildTemplate({
      name: 'stacked',
      profile: 'production',
      hosts: [
        { ...hostPlan('lb', 11), parts: [templateBalancer('LB', 110)] },
        ...[1, 2, 3].map((n) => ({
          ...hostPlan(`node${n}`, 20 + n),
          parts: [templateMaster(`master${n}`), templateEtcdMember(`etcd-node${n}`)],
        })),
      ],
      etcd: { name: 'etcd-cluster', placement: 'stacked' },
    }),
};
