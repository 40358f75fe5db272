import { indexTopology, type TopologyIndex } from '../design/graph/topology-index.ts';
import { isExample, isExampleName } from '../design/model/provenance/example-values.ts';
import { memoizeWeak } from '../design/model/utils/memoize.ts';
import { hasChosenAddress } from '../design/model/schema/endpoint-traits.ts';
import type { Topology } from '../design/model/topology.ts';

/**
 * Whether pictures and diagrams leave out an address, because Quorate made it up and a reader would
 * take it for real. A name such as `api.example.internal` marks itself.
 */
export const isHiddenExample = (topology: Topology, address: string): boolean =>
  isExample(topology, address) && !isExampleName(address);

/** The design without the addresses of {@link isHiddenExample}. */
export const indexWithoutExamples = memoizeWeak((index: TopologyIndex): TopologyIndex => {
  const { topology } = index;
  if (topology.checks.examples === undefined) return index;
  const isShown = (address: string): boolean => !isHiddenExample(topology, address);
  return indexTopology({
    ...topology,
    hosts: topology.hosts.map((host) => ({ ...host, addresses: host.addresses.filter(isShown) })),
    endpoints: topology.endpoints.map((each) =>
      hasChosenAddress(each) && !isShown(each.address) ? { ...each, address: '' } : each,
    ),
  });
});
