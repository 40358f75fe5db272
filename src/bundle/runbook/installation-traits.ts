import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import type { InstallationTrait } from '../../design/model/releases/tried.ts';
import { networkPluginOf } from '../../design/site/network-plugin.ts';
import { sourceSettings } from '../../design/site/package-source.ts';
import type { Site } from '../../design/site/site.ts';

/**
 * Returns the features of a design that affect its installation, such as `external-etcd` or `ipv6`.
 */
export function installationTraits(
  { topology, loadBalancers }: TopologyIndex,
  site: Site,
): InstallationTrait[] {
  const { cluster, endpoints } = topology;
  const { kind } = networkPluginOf(cluster);
  const addresses = [...cluster.podSubnets, ...site.hosts.flatMap((at) => at.addresses)];
  const sources = [
    ...sourceSettings.map((key) => cluster[key]),
    cluster.imageRegistry,
    ...(cluster.registryMirrors ?? []),
  ];
  const traits: (InstallationTrait | false)[] = [
    ...endpoints.map((each) => each.kind),
    ...loadBalancers.map(
      ({ software }) => (software === 'haproxy' || software === 'nginx') && software,
    ),
    site.controlPlanes.some((at) => at.loadBalancer !== undefined) && 'balancer-on-master',
    site.externalClusters.length > 0 && 'external-etcd',
    addresses.some((address) => address.includes(':')) && 'ipv6',
    kind === 'flannel' || kind === 'cilium' || kind === 'calico' ? kind : 'own-plugin',
    sources.some(Boolean) && 'mirrors',
    Boolean(cluster.httpProxy) && 'http-proxy',
    cluster.companyCa === true && 'company-ca',
    cluster.encryptSecrets === true && 'encryption',
    cluster.auditLog === true && 'audit-log',
  ];
  return [...new Set(traits.filter((trait) => trait !== false))];
}
