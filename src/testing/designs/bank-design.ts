import type { Topology, Cluster } from '../../design/model/topology.ts';
import { topology } from '../topology-builder.ts';

/** The bank's sites, each with the first three octets of its subnet. */
const sites = [
  { name: 'dc-north', network: '10.10.1' },
  { name: 'dc-south', network: '10.20.1' },
  { name: 'office', network: '10.30.1' },
] as const;

/**
 * The bank's settings for downloads, auditing and SSH. The test lab has servers with these names.
 */
export const bankSettings = {
  clusterName: 'core-banking',
  endpoint: 'k8s.bank.example',
  imageRegistry: 'registry.bank.example:5000/kubernetes',
  packageSource: 'https://mirror.bank.example/kubernetes',
  httpProxy: 'http://proxy.bank.example:3128',
  noProxy: ['.bank.example'],
  podNetwork: 'https://mirror.bank.example/manifests/calico.yaml',
  auditLog: true,
  encryptSecrets: true,
  companyCa: true,
  sshUser: 'ops',
  sshPort: 2222,
  sshJumpHost: 'ops@jump.bank.example',
} satisfies Partial<Cluster>;

/**
 * The cluster of a bank: two data centres and a small third site, a pair of F5, a registry and
 * mirrors of its own, a proxy to the Internet, and no login as root.
 */
export function bankDesign(): Topology {
  const builder = topology('Core banking').profile('production');
  for (const { name } of sites) builder.domain('zone', name);
  return builder
    .stacked(5, { in: ['dc-north', 'dc-south', 'office', 'dc-north', 'dc-south'] })
    .workers(4, { in: ['dc-north', 'dc-south'] })
    .externalLoadBalancer(['dc-north', 'dc-south'], {
      name: 'F5',
      address: '10.40.0.10',
      sourceAddresses: ['10.40.0.16/28'],
    })
    .cluster({
      ...bankSettings,
      podSubnets: ['172.20.0.0/16'],
      serviceSubnets: ['172.21.0.0/16'],
    })
    .with(({ hosts, network, etcdClusters, failureDomains }) => {
      failureDomains[2]!.ownLines = true;
      for (const cluster of etcdClusters) cluster.backupTarget = 'backup.bank.example';
      network.hostSubnets = sites.map((site) => ({
        cidr: `${site.network}.0/24`,
        failureDomain: site.name,
        stretched: false,
      }));
      hosts.forEach((host, at) => {
        const site = sites.find(({ name }) => name === host.failureDomain);
        host.addresses = [`${site?.network}.${11 + at}`];
        host.interface = 'ens192';
      });
    })
    .build();
}
