import { sameValue } from '../design/diff/same-value.ts';
import { indexTopology, type TopologyIndex } from '../design/graph/topology-index.ts';
import { withoutFaults } from '../design/model/faults.ts';
import { oncePerPart } from '../design/model/once-per-part.ts';
import { etcdTimersOf } from '../design/model/timers.ts';
import type { Topology } from '../design/model/topology.ts';

/**
 * The design as it runs once its files are installed: without the faults of imported files, in TCP
 * mode, and with timers that etcd accepts. README and `docs/` describe this one.
 */
export const installedDesign = oncePerPart((index: TopologyIndex): TopologyIndex => {
  const topology = withoutFaults(index.topology);
  const installed: Topology = {
    ...topology,
    components: topology.components.map((each) =>
      each.kind === 'load-balancer' && each.mode === 'http' ? { ...each, mode: undefined } : each,
    ),
    etcdClusters: topology.etcdClusters.map((each) => ({ ...each, ...etcdTimersOf(each) })),
  };
  // The same index keeps its verdict, which takes long for many hosts.
  return sameValue(installed, index.topology) ? index : indexTopology(installed);
});
