import type { TopologyIndex } from './topology-index.ts';
import { layerFacts, listedUnknown } from '../model/unknown.ts';
import { message, type Localized, type Message } from '../model/message.ts';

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

/** Whether several masters have nothing in front of them yet, or only a VIP that no host holds. */
export function lacksFront({ controlPlanes, loadBalancers, topology }: TopologyIndex): boolean {
  return (
    controlPlanes.length > 1 &&
    loadBalancers.length === 0 &&
    topology.endpoints.every(({ kind }) => kind === 'vip')
  );
}

/** Whether the page asks for the next part instead of judging. An import shows a cluster as it runs. */
export function isUnfinished(index: TopologyIndex): boolean {
  const { runningVersion } = index.topology.checks;
  const isImported =
    runningVersion !== undefined ||
    listedUnknown(index.topology).some(({ fact }) => !layerFacts.includes(fact));
  return isSketch(index) || (lacksFront(index) && !isImported);
}

const onlyEtcd: Localized = {
  en: 'No verdict: the cluster keeps its data in {datastore}, and Quorate models only etcd',
};

/** Why a design has no verdict, although it lacks nothing. Undefined if it has or needs etcd. */
export function sayOtherDatastore(index: TopologyIndex): Message | undefined {
  const { datastore } = index.topology.checks;
  return datastore && missingLayer(index) === 'etcd' ? message(onlyEtcd, { datastore }) : undefined;
}
