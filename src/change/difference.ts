import { diffTopologies } from '../design/diff/diff-topologies.ts';
import { hasHolders } from '../design/model/schema/endpoint-traits.ts';
import type { Topology } from '../design/model/topology.ts';

/** Whether two designs differ in more than the order of members. */
export function designsDiffer(a: Topology, b: Topology): boolean {
  const { elements, settings } = diffTopologies(inOrder(a), inOrder(b));
  return elements.length + settings.length > 0;
}

function inOrder(topology: Topology): Topology {
  return {
    ...topology,
    etcdClusters: topology.etcdClusters.map((cluster) => ({
      ...cluster,
      members: cluster.members.toSorted((a, b) => (a.component < b.component ? -1 : 1)),
    })),
    endpoints: topology.endpoints.map((endpoint) =>
      hasHolders(endpoint) ? { ...endpoint, members: endpoint.members.toSorted() } : endpoint,
    ),
  };
}

/**
 * Whether the config files of two designs differ. No file contains locations, so these are ignored.
 */
export function filesDiffer(a: Topology, b: Topology): boolean {
  const bare = (topology: Topology): Topology => ({
    ...topology,
    failureDomains: [],
    hosts: topology.hosts.map((host) => ({ ...host, failureDomain: undefined })),
  });
  return designsDiffer(bare(a), bare(b));
}

/** Whether the networks of two designs differ in something that config files contain. */
export function networkFilesDiffer({ network: a }: Topology, { network: b }: Topology): boolean {
  const inFiles = ({ hostFirewall = true, hostSubnets }: Topology['network']): string =>
    [hostFirewall, ...hostSubnets.map(({ cidr }) => cidr).toSorted()].join();
  return inFiles(a) !== inFiles(b);
}
