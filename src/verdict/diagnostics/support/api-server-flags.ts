import type { TopologyIndex } from '../../../design/graph/topology-index.ts';
import { isPlainKubeadm } from '../../../design/model/installer.ts';
import type { ProgramOption } from '../../../design/model/topology.ts';
import { apiServerOptions } from '../../../design/site/api-server-settings.ts';

/**
 * All flags of kube-apiserver, also those of the settings. Undefined without masters, and after an
 * import that has not seen the flags: then nobody knows the service network either.
 */
export function apiServerFlags({
  topology: { cluster },
  controlPlanes,
}: TopologyIndex): readonly ProgramOption[] | undefined {
  // Other installers add their own flags, which no imported file shows. Talos always has an audit log.
  if (!isPlainKubeadm(cluster) && cluster.installer !== 'manual') return undefined;
  const isSeen = cluster.serviceSubnets.length > 0 || cluster.apiServerOptions.length > 0;
  return controlPlanes.length > 0 && isSeen ? apiServerOptions(cluster) : undefined;
}
