import type { Cluster } from '../../design/model/topology.ts';
import { identifierSlug } from '../../format/slug.ts';

/** The path of each installer's inventory file in the bundle. */
export const hostFiles = {
  kubespray: 'tools/kubespray/inventory/hosts.yaml',
  kubekey: 'tools/kubekey/inventory.yaml',
  kubeasz: 'tools/kubeasz/hosts',
} as const;

export const kubekeyConfigFile = 'tools/kubekey/config.yaml';

/** The name of the cluster in the folders and commands of kubeasz. */
export function kubeaszClusterName({ clusterName }: Cluster): string {
  return identifierSlug(clusterName, 'kubernetes');
}
