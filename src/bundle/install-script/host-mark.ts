import type { Cluster } from '../../design/model/topology.ts';
import type { Site, SiteHost } from '../../design/site/site.ts';
import { defineFunction, shellComments } from '../../format/shell.ts';
import { configText } from '../../format/text.ts';

/** The marker file on a host that names its cluster. `runner/ask-host.sh` reads it. */
export const markFile = '/etc/quorate/cluster';

/** The cluster name in `markFile`. The operator must type it to confirm a destructive action. */
export function markerClusterName({ clusterName }: Cluster): string {
  return configText(clusterName).trim() || 'kubernetes';
}

/** The masters' addresses for `markFile`, which distinguish clusters with the same name. */
export function markerMasterAddresses({ controlPlanes }: Site): string {
  return controlPlanes.map(({ name, address = name }) => address).join(' ');
}

export const markHostFunction = defineFunction('mark_host', [
  ...shellComments('This mark says which cluster the host belongs to.'),
  `if [ "$dry_run" = no ] && [ ! -s ${markFile} ]; then`,
  '    mkdir -p /etc/quorate',
  `    printf '%s\\n' "$mark" >${markFile}`,
  'fi',
]);

/** The ports on which the programs of a host are going to listen. */
export function servedPorts(
  { loadBalancer, controlPlane, worker, etcd }: SiteHost,
  apiServerPort: number,
  hasProxy: boolean,
): readonly number[] {
  const ports = new Set([
    ...(loadBalancer === undefined ? [] : [loadBalancer.port, 8404, 8405]),
    ...(etcd === undefined ? [] : [2379, 2380, 2381]),
    ...(hasProxy ? [apiServerPort] : []),
    ...(controlPlane === undefined ? [] : [apiServerPort, 10257, 10259]),
    ...(controlPlane === undefined && worker === undefined ? [] : [10250]),
  ]);
  return [...ports].toSorted((a, b) => a - b);
}
