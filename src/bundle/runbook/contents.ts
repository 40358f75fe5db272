import type { Localized } from '../../design/model/message.ts';

/** What is in the bundle: files, and folders with a slash at the end. */
export const bundleContents: readonly (readonly [path: string, about: Localized])[] = [
  ['RUNBOOK.md', { en: 'All steps in order, each with its checks and rollback. Start here.' }],
  [
    'setup.sh',
    { en: 'Runs the installation steps of the runbook, and stops at the first failure' },
  ],
  ['on', { en: 'Runs a command as root on a host. It has the ssh login and the addresses' }],
  ['ssh_config', { en: 'Time limits and host keys for ssh' }],
  ['hosts/', { en: 'Config files under their absolute paths, and install.sh' }],
  ['cloud/', { en: 'Terraform files for the cloud load balancer. See its README.md' }],
  [
    'network-team.md',
    { en: 'For the network team: pool, health check and timeouts of the external load balancer' },
  ],
  ['dns/', { en: 'Records for your DNS servers' }],
  ['docs/', { en: 'Diagrams (Mermaid), and what the design survives' }],
  ['pki/', { en: 'Creates the certificates for the external etcd' }],
  ['checks/verify.sh', { en: 'Checks all files with the real programs' }],
  ['checks/hosts.sh', { en: 'Checks over ssh whether the hosts are ready' }],
  ['inventory.txt', { en: 'Hosts, addresses, roles' }],
  [
    'tools/',
    {
      en: 'Package installation, Prometheus alert rules, /etc/hosts lines for admin machines, and the same design for kubespray, kubekey and kubeasz',
    },
  ],
  ['topology.json', { en: 'The design. Open it in Quorate to change it' }],
];
