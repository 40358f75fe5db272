import type { Cluster } from './topology.ts';

type Environment = Cluster['environment'];

/** Whether a provider rents out the hosts. VRRP does not work there, so it runs the load balancer. */
export function isCloud(
  environment: Environment,
): environment is Exclude<Environment, 'on-premises' | 'other'> {
  return environment !== 'on-premises' && environment !== 'other';
}
