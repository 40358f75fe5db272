/** The file of each tool that holds its hosts. */
export const hostFiles = {
  kubespray: 'tools/kubespray/inventory/hosts.yaml',
  kubekey: 'tools/kubekey/inventory.yaml',
  kubeasz: 'tools/kubeasz/hosts',
} as const;
