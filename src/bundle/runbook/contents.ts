import type { Localized } from '../../design/model/message.ts';
import { mirrorPage } from '../downloads/mirror-page.ts';
import { testPods } from '../checks/test-pods.ts';

/** The README's table of contents: each file or folder (ending with `/`), and its description. */
export const bundleContents: readonly (readonly [path: string, about: Localized])[] = [
  ['setup.sh', { en: 'Installs the cluster. Start here' }],
  [
    'RUNBOOK.md',
    { en: 'Installation by hand, emergencies and upkeep, each step with its checks and rollback' },
  ],
  ['runner/', { en: 'The logic of setup.sh' }],
  ['on', { en: 'Runs a command as root on a host. It has the ssh login and the addresses' }],
  ['ssh_config', { en: 'Time limits and host keys for ssh' }],
  ['hosts/', { en: 'Config files under their absolute paths, and install.sh' }],
  ['cloud/', { en: 'Terraform files for the cloud load balancer. See its README.md' }],
  [
    'network-team.md',
    { en: 'For the network team: pool, health check and timeouts of the API endpoint' },
  ],
  [
    mirrorPage,
    { en: 'What the hosts download, and from where. Read it if they have no Internet access' },
  ],
  ['pod-network/', { en: 'The network plugin, with the values of this design' }],
  ['dns/', { en: 'Records for your DNS servers' }],
  ['docs/', { en: 'Diagrams, and what the design survives' }],
  ['pki/', { en: 'Creates the certificates for the external etcd' }],
  ['checks/verify.sh', { en: 'Checks all files with the real programs' }],
  ['checks/hosts.sh', { en: 'Checks over ssh whether the hosts are ready' }],
  [testPods.start, { en: 'Starts a test pod on each node' }],
  [testPods.ask, { en: 'Checks that the test pod of a node can resolve a name' }],
  ['inventory.txt', { en: 'Hosts, addresses, roles' }],
  [
    'tools/',
    {
      en: 'Package installation, zone labels, the spread of CoreDNS, Prometheus alert rules, and /etc/hosts lines for admin machines',
    },
  ],
  ['topology.json', { en: 'The design. Open it in Quorate to change it' }],
];
