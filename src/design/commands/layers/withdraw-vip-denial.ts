import type { Topology } from '../../model/topology.ts';
import { isUnknown } from '../../model/unknown.ts';
import type { Command } from '../command.ts';

/**
 * Withdraws the answer that the load balancers share no VIP. The question is open again, unless the
 * user has chosen an endpoint since.
 */
export function withdrawVipDenial(topology: Topology): Command {
  const reopens = topology.endpoints.length === 0 && !isUnknown(topology, 'load-balancers');
  const unknown = [...(topology.checks.unknown ?? []), { fact: 'load-balancers' }];
  const patch = { noSharedVip: undefined, ...(reopens && { unknown }) };
  return { type: 'update-settings', part: 'checks', patch };
}
