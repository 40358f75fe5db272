import type { Localized } from '../../design/model/message.ts';
import { mirrorPage } from '../downloads/mirror-page.ts';
import { testPods } from '../checks/test-pods.ts';

/** The README's table of contents: each file or folder (ending with `/`), and its description. */
export const bundleContents: readonly (readonly [path: string, about: Localized])[] = [
  ['setup.sh', { en: 'Installs the cluster. Start here' }],
  [
    'RUNBOOK.md',
    {
      en: 'Manual installation, emergency procedures and maintenance, with checks and a rollback for each step',
    },
  ],
  ['runner/', { en: 'The code that setup.sh runs' }],
  ['on', { en: 'Runs a command as root on a host. Contains the SSH login and the host addresses' }],
  ['ssh_config', { en: 'SSH timeouts and host key settings' }],
  ['hosts/', { en: 'Each host’s install.sh, and its config files laid out as on the host' }],
  ['cloud/', { en: 'Terraform files for the cloud load balancer. See its README.md' }],
  [
    'network-team.md',
    { en: 'For the network team: the pool, health check and timeouts for the API endpoint' },
  ],
  [
    mirrorPage,
    { en: 'What the hosts download, and from where. Read it if they have no Internet access' },
  ],
  ['pod-network/', { en: 'The network plugin, configured for this design' }],
  ['dns/', { en: 'Records for your DNS servers' }],
  ['docs/', { en: 'Diagrams, and which failures the design survives' }],
  ['pki/', { en: 'Creates the certificates for the external etcd' }],
  ['checks/verify.sh', { en: 'Validates all files with the software that will use them' }],
  ['checks/hosts.sh', { en: 'Checks over SSH whether the hosts are ready' }],
  [testPods.start, { en: 'Starts a test pod on each node' }],
  [testPods.ask, { en: 'Checks that a node’s test pod can resolve a name' }],
  ['inventory.txt', { en: 'Hosts, addresses, roles' }],
  [
    'tools/',
    {
      en: 'Scripts to install packages, set zone labels and spread out CoreDNS, plus Prometheus alert rules and /etc/hosts entries for admin machines',
    },
  ],
  ['topology.json', { en: 'The design. Open it in Quorate to change it' }],
];
