/** The short names of the changes of a whole layer, for actions and `edit --apply`. */
export const layerChangeIds = [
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
export type LayerChangeId = (typeof layerChangeIds)[number];
