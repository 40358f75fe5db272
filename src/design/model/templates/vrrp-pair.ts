import { buildTemplate, hostPlan, templateBalancer } from './design.ts';
import type { Template } from './template.ts';

/** Only two load balancers with VRRP between them. Source: first diagram of “服务高可用设计”. */
export const vrrpPairTemplate: Template = {
  id: 'vrrp-pair',
  title: { en: 'VRRP pair of load balancers' },
  description: {
    en: 'Two hosts with keepalived and HAProxy share one VIP. Add the masters yourself.',
  },
  good: false,
  build: () =>
    buildTemplate({
      name: 'vrrp-pair',
      profile: 'production',
      hosts: [
        { ...hostPlan('lb1', 11), parts: [templateBalancer('LB1', 110)] },
        { ...hostPlan('lb2', 12), parts: [templateBalancer('LB2', 100)] },
      ],
      endpoint: 'vip',
    }),
};
