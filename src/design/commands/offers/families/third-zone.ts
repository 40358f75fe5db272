import { apiComponents, domainsOfKind, groupByDomain } from '../../../graph/domains.ts';
import { DesignDraft } from '../../draft.ts';
import { proposeZones, spreadOverThreeZones } from '../../layers/spread.ts';
import { spreadVotersIntoZone } from '../../layers/witness.ts';
import { votersOf, type TopologyIndex } from '../../../graph/topology-index.ts';
import { localizedTexts, message } from '../../../model/message.ts';
import type { EtcdCluster } from '../../../model/topology.ts';
import { mostTouched, replayDraft, type Offer } from '../offer.ts';

const texts = localizedTexts({
  witness: 'Place an etcd member of {cluster} in a third zone, {zone}',
  three: 'Spread everything across three zones, adding {zones}',
});

/**
 * Adds a third zone, because with only two, the loss of at least one of them takes the API down.
 * Offers this for one voter of each cluster in two zones, and for the whole design.
 */
export function* thirdZoneOffers(index: TopologyIndex): Iterable<Offer> {
  for (const cluster of index.topology.etcdClusters) yield* witnessOffers(index, cluster);
  const zones = domainsOfKind(index, 'zone');
  if (zones.length === 0 || zones.length > 2) return;
  if (apiComponents(index).length > mostTouched) return;
  const draft = new DesignDraft(index);
  spreadOverThreeZones(draft);
  const names = domainsOfKind(draft.index, 'zone').slice(zones.length);
  const data = { zones: names.map(({ name }) => name) };
  yield { id: 'third-zone', label: message(texts.three, data), edit: replayDraft(draft) };
}

function* witnessOffers(index: TopologyIndex, cluster: EtcdCluster): Iterable<Offer> {
  const voters = votersOf(index, cluster);
  const { groups, outside } = groupByDomain(index, voters, 'zone');
  if (voters.length > mostTouched || groups.length !== 2 || outside.length > 0) return;
  const draft = new DesignDraft(index);
  proposeZones(draft, 3);
  const used = new Set(groups.map(({ domain }) => domain.id));
  const zone = domainsOfKind(draft.index, 'zone').find(({ id }) => !used.has(id));
  if (zone === undefined) return;
  spreadVotersIntoZone(draft, cluster, zone.id);
  const label = message(texts.witness, { cluster: cluster.name, zone: zone.name });
  yield { id: `witness:${cluster.id}`, label, edit: replayDraft(draft) };
}
