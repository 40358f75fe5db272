import type { TopologyIndex } from './topology-index.ts';

/** The layer that a sketch still lacks. Undefined for a design that has a verdict. */
export function missingLayer({
  controlPlanes,
  etcdMembers,
}: TopologyIndex): 'masters' | 'etcd' | undefined {
  if (controlPlanes.length === 0) return 'masters';
  return etcdMembers.length === 0 ? 'etcd' : undefined;
}

/** A design without masters or without etcd shows a part of a cluster, not a cluster that is down. */
export function isSketch(index: TopologyIndex): boolean {
  return missingLayer(index) !== undefined;
}
