import { separateEtcd } from '../../../design/commands/layers/etcd-placement.ts';
import { votersOf, type TopologyIndex } from '../../../design/graph/topology-index.ts';
import type { UnknownFact } from '../../../design/model/unknown.ts';
import type { DesignDraft } from '../../../design/commands/draft.ts';
import { addToHost, growLayer } from '../../../design/commands/layers/grow.ts';
import { asFound, forget } from './as-found.ts';
import { answers, type Definition } from './definition.ts';

/** From this number of members on, etcd survives the loss of one. */
const enoughMembers = 3;

/** Where etcd runs. An import assumes a member on each master, a diagram may show no etcd at all. */
export function etcdQuestion(index: TopologyIndex, unknown: UnknownFact): Definition {
  const isDrawn = index.topology.etcdClusters.length > 0;
  const onMasters: Definition['yes'] = [
    answers.onMasters,
    isDrawn ? (draft) => draft.run(forget(index, unknown)) : asFound(index, addToMasters),
  ];
  const apart: Definition['yes'] = [answers.onOtherHosts, asFound(index, addEtcdHosts)];
  const question = { en: 'Where does etcd run?' };
  return isBestOnMasters(index)
    ? { question, condition: { en: 'etcd runs on the masters' }, yes: onMasters, no: apart }
    : { question, condition: { en: 'etcd runs on other hosts' }, yes: apart, no: onMasters };
}

/** Lets etcd run where it survives most. */
export function placeEtcd(draft: DesignDraft): void {
  if (isBestOnMasters(draft.index)) addToMasters(draft);
  else addEtcdHosts(draft);
}

function isBestOnMasters({ topology, controlPlanes }: TopologyIndex): boolean {
  return topology.etcdClusters.length === 0 && controlPlanes.length >= enoughMembers;
}

function addToMasters(draft: DesignDraft): void {
  for (const { host } of draft.index.controlPlanes) addToHost(draft, host, 'etcd');
}

/** Moves etcd to its own hosts, with as many members as it needs. */
function addEtcdHosts(draft: DesignDraft): void {
  for (const cluster of draft.index.topology.etcdClusters) separateEtcd(draft, cluster);
  const voters = (): number =>
    draft.index.topology.etcdClusters.flatMap((cluster) => votersOf(draft.index, cluster)).length;
  while (!draft.refused && (voters() < enoughMembers || voters() % 2 === 0)) {
    growLayer(draft, 'etcd');
  }
}
