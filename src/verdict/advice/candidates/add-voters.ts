import { Draft } from '../../diagnostics/support/draft.ts';
import { addMaster, addVoter } from '../../diagnostics/support/grow.ts';
import { votersOf, type TopologyIndex } from '../../../design/graph/topology-index.ts';
import { localizedTexts } from '../../../design/model/message.ts';
import type { EtcdCluster } from '../../../design/model/topology.ts';
import { fromDraft, type Candidate } from '../candidate.ts';
import { placeName, placesForNew } from '../places.ts';

/**
 * etcd recommends at most seven members, and usually five (FAQ, "What is maximum cluster size?").
 */
const mostVoters = 7;
/** Number of first locations that are combined with a second one. */
const mostPairs = 4;

const texts = localizedTexts({
  member: 'Add an etcd member',
  memberIn: 'Add an etcd member in {first}',
  members: 'Add two etcd members',
  membersIn: 'Add two etcd members, in {first} and {second}',
  master: 'Add a master',
  masterIn: 'Add a master in {first}',
  both: 'Add a master with an etcd member',
  bothIn: 'Add a master with an etcd member in {first}',
  two: 'Add two masters with etcd members',
  twoIn: 'Add two masters with etcd members, in {first} and {second}',
});

/**
 * Adds voters up to the next odd number, because an even number tolerates no more failures than the
 * odd number below it. With stacked etcd, each voter comes with a master.
 */
export function* addVoters(index: TopologyIndex): Iterable<Candidate> {
  for (const cluster of index.topology.etcdClusters) {
    const count = votersOf(index, cluster).length;
    const even = count % 2 === 0;
    if (count === 0 || count + (even ? 1 : 2) > mostVoters) continue;
    const places = placesFor(index, cluster);
    if (even) for (const place of places) yield* offer(index, cluster, [place]);
    for (const first of even ? [] : places.slice(0, mostPairs)) {
      const { index: then } = withVoters(index, cluster, [first]);
      for (const second of placesFor(then, cluster)) yield* offer(index, cluster, [first, second]);
    }
  }
}

type Place = string | undefined;

function placesFor(index: TopologyIndex, { id }: EtcdCluster): readonly Place[] {
  const cluster = index.clusters.get(id);
  return cluster === undefined ? [] : placesForNew(index, votersOf(index, cluster));
}

function withVoters(index: TopologyIndex, cluster: EtcdCluster, places: readonly Place[]): Draft {
  const draft = new Draft(index);
  for (const place of places) addVoter(draft, cluster, place);
  return draft;
}

function offer(
  index: TopologyIndex,
  cluster: EtcdCluster,
  places: readonly Place[],
): readonly Candidate[] {
  const [first, second] = places.map((place) => placeName(index, place));
  const [one, two] = isExternal(cluster)
    ? (['member', 'members'] as const)
    : (['both', 'two'] as const);
  const kind = places.length === 1 ? one : two;
  const choice = `add-voters:${cluster.id}`;
  return fromDraft(
    withVoters(index, cluster, places),
    [choice, ...places].join(':'),
    choice,
    places.includes(undefined) ? texts[kind] : texts[`${kind}In`],
    { first: first ?? '', second: second ?? '' },
  );
}

/** Adds a master if etcd is external. */
export function* addMasters(index: TopologyIndex): Iterable<Candidate> {
  const { etcdClusters } = index.topology;
  const external = etcdClusters.length > 0 && etcdClusters.every(isExternal);
  if (!external || index.controlPlanes.length === 0) return;
  for (const place of placesForNew(index, index.controlPlanes)) {
    const draft = new Draft(index);
    addMaster(draft, place);
    const first = placeName(index, place);
    const text = place === undefined ? texts.master : texts.masterIn;
    yield* fromDraft(draft, `add-master:${place ?? ''}`, 'add-master', text, { first });
  }
}

function isExternal({ placement }: EtcdCluster): boolean {
  return placement === 'external';
}
