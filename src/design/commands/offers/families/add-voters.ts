import { DesignDraft } from '../../draft.ts';
import { addVoter, growLayer } from '../../layers/grow.ts';
import { votersOf, type TopologyIndex } from '../../../graph/topology-index.ts';
import { localizedTexts, message } from '../../../model/message.ts';
import type { EtcdCluster } from '../../../model/topology.ts';
import type { Offer } from '../offer.ts';
import { placeName, newHostLocationCandidates } from '../places-to-try.ts';

/**
 * The largest etcd cluster to offer. etcd recommends at most seven members (FAQ, "What is maximum
 * cluster size?").
 */
const mostVoters = 7;
/** Limits the offers of two new voters: only this many locations are tried for the first voter. */
const mostPairs = 4;

const texts = localizedTexts({
  member: 'Add an etcd member',
  memberIn: 'Add an etcd member in {first}',
  members: 'Add two etcd members',
  membersIn: 'Add two etcd members, in {first} and {second}',
  membersTogether: 'Add two etcd members in {first}',
  master: 'Add a master',
  masterIn: 'Add a master in {first}',
  both: 'Add a master with an etcd member',
  bothIn: 'Add a master with an etcd member in {first}',
  two: 'Add two masters with etcd members',
  twoIn: 'Add two masters with etcd members, in {first} and {second}',
  twoTogether: 'Add two masters with etcd members in {first}',
});

/**
 * Adds voters up to the next odd number, because an even number tolerates no more failures than the
 * odd number below it. With stacked etcd, each voter comes with a master.
 */
export function* extraVoterOffers(index: TopologyIndex): Iterable<Offer> {
  for (const cluster of index.topology.etcdClusters) {
    const count = votersOf(index, cluster).length;
    const even = count % 2 === 0;
    if (count === 0 || count + (even ? 1 : 2) > mostVoters) continue;
    const places = locationsForNewVoter(index, cluster);
    if (even) for (const place of places) yield addVotersOffer(index, cluster, [place]);
    for (const first of even ? [] : places.slice(0, mostPairs)) {
      const then = new DesignDraft(index);
      addVoter(then, cluster, first);
      for (const second of locationsForNewVoter(then.index, cluster))
        yield addVotersOffer(index, cluster, [first, second]);
    }
  }
}

type Place = string | undefined;

function locationsForNewVoter(index: TopologyIndex, { id }: EtcdCluster): readonly Place[] {
  const cluster = index.clusters.get(id);
  return cluster === undefined ? [] : newHostLocationCandidates(index, votersOf(index, cluster));
}

function addVotersOffer(
  index: TopologyIndex,
  cluster: EtcdCluster,
  places: readonly Place[],
): Offer {
  const [first, second] = places.map((place) => placeName(index, place));
  const [one, two] = isExternal(cluster)
    ? (['member', 'members'] as const)
    : (['both', 'two'] as const);
  const kind = places.length === 1 ? one : two;
  const choice = `add-voters:${cluster.id}`;
  const placed = places[0] === places[1] ? texts[`${two}Together`] : texts[`${kind}In`];
  const text = places.includes(undefined) ? texts[kind] : placed;
  return {
    id: [choice, ...places].join(':'),
    choice,
    label: message(text, { first: first ?? '', second: second ?? '' }),
    edit: (draft) => {
      for (const place of places) addVoter(draft, cluster, place);
    },
  };
}

/** Adds a master if etcd is external. */
export function* extraMasterOffers(index: TopologyIndex): Iterable<Offer> {
  const { etcdClusters } = index.topology;
  const external = etcdClusters.length > 0 && etcdClusters.every(isExternal);
  if (!external || index.controlPlanes.length === 0) return;
  for (const place of newHostLocationCandidates(index, index.controlPlanes)) {
    const text = place === undefined ? texts.master : texts.masterIn;
    yield {
      id: `add-master:${place ?? ''}`,
      choice: 'add-master',
      label: message(text, { first: placeName(index, place) }),
      edit: (draft) => growLayer(draft, 'control-plane', { place }),
    };
  }
}

function isExternal({ placement }: EtcdCluster): boolean {
  return placement === 'external';
}
