/** Every change of topology that is offered. */
export const changeIds = [
  'external-etcd',
  'stacked-etcd',
  'more-masters',
  'more-etcd',
  'vip',
  'cloud-load-balancer',
  'external-load-balancer',
  'node-proxy',
  'zone-like',
  'spread',
] as const;
export type ChangeId = (typeof changeIds)[number];
