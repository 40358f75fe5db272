import type { TopologyIndex } from '../../../design/graph/topology-index.ts';
import { buildSite } from '../../../design/site/site.ts';
import type { RuleFix } from '../rule.ts';
import { patchTargetCommand } from './target.ts';

/**
 * Returns the valid host name that is closest to the written one and differs from those of all
 * other hosts. The bundle would use it anyway, so the design can as well.
 */
export function proposedHostName(index: TopologyIndex, hostId: string): string | undefined {
  return buildSite(index).hosts.find(({ host }) => host.id === hostId)?.name;
}

export function hostNameFix(index: TopologyIndex, hostId: string): RuleFix | undefined {
  const name = proposedHostName(index, hostId);
  const host = index.hosts.get(hostId);
  if (host === undefined || name === undefined || name === host.name) return undefined;
  return {
    safe: 'Rename the host to {name}',
    data: { name },
    commands: [patchTargetCommand({ kind: 'host', id: hostId }, { name })],
  };
}
