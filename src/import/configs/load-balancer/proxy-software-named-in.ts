import type { LoadBalancer } from '../../../design/model/topology.ts';

/** Returns the load balancer software that a text mentions. */
export function proxySoftwareNamedIn(text: string): LoadBalancer['software'] | undefined {
  if (/haproxy/i.test(text)) return 'haproxy';
  return /nginx/i.test(text) ? 'nginx' : undefined;
}
