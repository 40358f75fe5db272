import { applyCommand } from '../../design/commands/apply.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import type { Topology } from '../../design/model/topology.ts';
import { lossAcceptanceOf } from '../../advice/accept-loss.ts';

/** The design after “Accept the risk”, so that its scripts run. Unchanged if that is not offered. */
export function withAcceptedRisk(topology: Topology): Topology {
  const acceptance = lossAcceptanceOf(indexTopology(topology));
  if (acceptance === undefined) return topology;
  const { label, commands } = acceptance;
  const result = applyCommand(topology, { type: 'batch', label, commands });
  if (!result.ok) throw new Error('Accepting the risk was rejected');
  return result.topology;
}
