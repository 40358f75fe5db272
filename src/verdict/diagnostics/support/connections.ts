import type { LoadBalancer } from '../../../design/model/topology.ts';

/** File descriptors that are not for client connections: listeners, checks and logs. */
const OTHER_FILES = 64;
/** Connections that the bundle adds for NGINX, beyond two per client. */
const NGINX_OTHERS = 384;

/**
 * Returns the number of open files that a load balancer needs: two per connection, plus a reserve.
 */
export function requiredFileLimit(
  { software }: Pick<LoadBalancer, 'software'>,
  connections: number,
): number {
  return 2 * connections + (software === 'nginx' ? NGINX_OTHERS : OTHER_FILES);
}
