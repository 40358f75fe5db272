import type { Cluster } from '../../design/model/topology.ts';
import { identifierSlug } from '../../format/slug.ts';

export const exportedInstallers = ['kubeadm', 'kubespray', 'kubekey', 'kubeasz'] as const;
export type ExportedInstaller = (typeof exportedInstallers)[number];

/** The file of each tool that holds its hosts. */
export const hostFiles = {
  kubespray: 'tools/kubespray/inventory/hosts.yaml',
  kubekey: 'tools/kubekey/inventory.yaml',
  kubeasz: 'tools/kubeasz/hosts',
} as const;

export function installerFolder(tool: keyof typeof hostFiles): string {
  return `tools/${tool}/`;
}

/** The name of the cluster in the folders and commands of kubeasz. */
export function kubeaszName({ clusterName }: Cluster): string {
  return identifierSlug(clusterName, 'kubernetes');
}

/** The command that installs the cluster. */
export function installCommand(installer: ExportedInstaller, cluster: Cluster): string {
  return {
    kubeadm: 'sh setup.sh',
    kubespray: 'ansible-playbook -i inventory/hosts.yaml -b cluster.yml',
    kubekey: 'kk create cluster -i inventory.yaml -c config.yaml',
    kubeasz: `ezctl setup ${kubeaszName(cluster)} all`,
  }[installer];
}
