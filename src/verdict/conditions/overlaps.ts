import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { cidrContains, cidrsOverlap } from '../../design/model/network/ip.ts';
import {
  clusterSettings,
  nameList,
  networkSettings,
  type Condition,
  type Violation,
} from './condition.ts';
import { wholeDesign } from './scopes.ts';

type Overlap = Violation<'subnet' | 'hosts'>;

/**
 * Reports host addresses inside the pod network. Those hosts count as down, because nodes route
 * their packets into the pod network.
 */
export const hostsInPodNetwork: Condition<TopologyIndex, 'subnet' | 'hosts'> = {
  id: 'network/pod-node-overlap',
  scope: wholeDesign,
  wrong: (index) =>
    overlapsWithHostNetwork(index, index.topology.cluster.podSubnets).map((overlap) => ({
      ...overlap,
      stops: index.topology.hosts.flatMap(({ id, addresses }) =>
        addresses.some((each) => cidrContains(String(overlap.data?.['cidr']), each)) ? [id] : [],
      ),
    })),
};

/**
 * Returns overlaps of pod or service networks with host subnets and host addresses. Addresses in an
 * overlapping subnet are omitted, because they would only repeat the problem.
 */
export function overlapsWithHostNetwork(index: TopologyIndex, cidrs: readonly string[]): Overlap[] {
  const subnets = index.topology.network.hostSubnets.map(({ cidr }) => cidr);
  return [...new Set(cidrs)].flatMap((cidr): Overlap[] => {
    const touched = subnets.filter((subnet) => cidrsOverlap(cidr, subnet));
    const hosts = index.topology.hosts.filter(({ addresses }) =>
      addresses.some(
        (address) =>
          cidrContains(cidr, address) && !touched.some((subnet) => cidrContains(subnet, address)),
      ),
    );
    const clashes = touched.map((subnet) => ({
      data: { cidr, subnet },
      on: [clusterSettings, networkSettings] as const,
    }));
    if (hosts.length === 0) return clashes;
    const data = { cidr, hosts: nameList(hosts) };
    return [...clashes, { says: 'hosts', data, on: [clusterSettings, ...hosts] }];
  });
}
