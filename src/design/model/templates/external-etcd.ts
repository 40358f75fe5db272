import {
  buildTemplate,
  templateEtcdMember,
  hostPlan,
  templateBalancer,
  templateMaster,
} from './design.ts';
import type { Template } from './template.ts';

/** An etcd cluster on separate hosts, for large clusters. Source: fourth diagram of “服务高可用设计”. */
export const externalEtcdTemplate: Template = {
  id: 'external-etcd',
  title: { en: 'Three masters with external etcd' },
  description: { en: 'Three masters behind one load balancer, with etcd on three separate hosts.' },
  good: false,
  build: () =>
    buildTemplate({
      name: 'external-etcd',
      profile: 'production',
      hosts: [
        { ...hostPlan('lb', 11), parts: [templateBalancer('LB', 110)] },
        ...[1, 2, 3].map((n) => ({
          ...hostPlan(`master${n}`, 20 + n),
          parts: [templateMaster(`service${n}`)],
        })),
        ...[1, 2, 3].map((n) => ({
          ...hostPlan(`node${n}`, 30 + n),
          parts: [templateEtcdMember(`etcd${n}`)],
        })),
      ],
      etcd: { name: 'db-cluster', placement: 'external' },
    }),
};
