import { hostnameSlug, uniqueNames } from '../../../format/slug.ts';
import type { TopologyIndex } from '../../../design/graph/topology-index.ts';
import { isDeviceName } from '../../../design/model/host-name.ts';
import { memoizeWeak } from '../../../design/model/memoize.ts';
import type { Topology } from '../../../design/model/topology.ts';
import type { RuleFix } from '../rule.ts';
import { patchOf } from './target.ts';

const FALLBACK = 'host';

const proposals = memoizeWeak((hosts: Topology['hosts']) =>
  uniqueNames(
    hosts.map(({ name }) => name),
    (name) => {
      const slug = hostnameSlug(name, FALLBACK);
      return isDeviceName(slug) ? `${FALLBACK}-${slug}` : slug;
    },
  ),
);

/**
 * Returns the valid host name that is closest to the written one and differs from those of all
 * other hosts. The bundle would use it anyway, so the design can as well.
 */
export function proposedHostName({ topology }: TopologyIndex, hostId: string): string | undefined {
  return proposals(topology.hosts)[topology.hosts.findIndex(({ id }) => id === hostId)];
}

export function hostNameFix(index: TopologyIndex, hostId: string): RuleFix | undefined {
  const name = proposedHostName(index, hostId);
  const host = index.hosts.get(hostId);
  if (host === undefined || name === undefined || name === host.name) return undefined;
  return {
    safe: 'Rename the host to {name}',
    data: { name },
    commands: [patchOf({ kind: 'host', id: hostId }, { name })],
  };
}
