import { nameInText, nameOf } from '../design/graph/name-of.ts';
import type { TopologyIndex } from '../design/graph/topology-index.ts';
import { hasFault } from '../design/model/provenance/faults.ts';
import { localizedTexts, message, type Message } from '../design/model/message.ts';
import { isRunningCluster } from '../design/model/provenance/running-cluster.ts';
import { configFaultsOf } from '../verdict/conditions/stops.ts';

const texts = localizedTexts({
  faults: 'First resolve the problems that the import found on {hosts}.',
  learner: 'First find out why the etcd member “{name}” is still a learner.',
});

/**
 * Returns a “First solve …” message if a running cluster has faults or an etcd learner. It
 * replaces all other advice: more members would improve the figures, but adding one next to a
 * failed member raises the quorum.
 */
export function damagedClusterNotice(index: TopologyIndex): Message | undefined {
  const { topology, componentsOnHost } = index;
  const hosts = topology.hosts
    .filter(
      ({ id, faults = [] }) =>
        hasFault({ faults }, 'dials-one-host') ||
        (faults.length > 0 && componentsOnHost.get(id)?.some(({ kind }) => kind !== 'worker')),
    )
    .map(({ name }) => name);
  const fronts = configFaultsOf(index).flatMap(({ rule, about, assumes }) =>
    rule === 'lb/imported-fault' && !assumes && !index.hosts.has(about) ? about : [],
  );
  const others = [...new Set(fronts)].filter((id) => !hosts.includes(nameOf(index, id)));
  const names = [...new Set([...hosts, ...others.map((id) => nameInText(index, id))])];
  if (names.length > 0) return message(texts.faults, { hosts: names });
  if (!isRunningCluster(topology)) return undefined;
  const joining = topology.etcdClusters
    .flatMap(({ members }) => members)
    .find(({ learner }) => learner);
  return joining && message(texts.learner, { name: nameInText(index, joining.component) });
}
