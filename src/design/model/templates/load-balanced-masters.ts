import { buildTemplate, hostPlan, templateBalancer, templateMaster } from './design.ts';
import type { Template } from './template.ts';

/**
 * Second diagram of “服务高可用设计”: an active and a standby load balancer in front of three masters. It
 * shows neither the VIP between the two nor etcd, so the template has neither.
 */
export const loadBalancedMasters: Template = {
  id: 'load-balanced-masters',
  title: { en: 'Active and standby load balancer' },
  description: {
    en: 'Two load balancers, one on standby, in front of three masters. Add the VIP and etcd yourself.',
  },
  good: false,
  build: () =>
    buildTemplate({
      name: 'load-balanced-masters',
      profile: 'production',
      hosts: [
        { ...hostPlan('lb1', 11), parts: [templateBalancer('loadbalancer1', 110)] },
        {
          ...hostPlan('lb2', 12),
          parts: [templateBalancer('loadbalancer2', 100, { standby: true })],
        },
        ...[1, 2, 3].map((n) => ({
          ...hostPlan(`m${n}`, 20 + n),
          parts: [templateMaster(`master${n}`)],
        })),
      ],
    }),
};
