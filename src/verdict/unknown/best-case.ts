import { ensureFront, pairLoadBalancers } from '../../design/commands/layers/front.ts';
import { growMastersTo } from '../../design/commands/layers/grow.ts';
import { indexTopology, type TopologyIndex } from '../../design/graph/topology-index.ts';
import { isUnknown, ifUnknown, type FactId, type UnknownFact } from '../../design/model/unknown.ts';
import { DesignDraft } from '../../design/commands/draft.ts';
import { placeEtcd } from './etcd-question.ts';

/** The layers that may have more elements than the design shows, in the order in which they grow. */
export function openLayers({ topology }: TopologyIndex): readonly UnknownFact[] {
  return (Object.keys(grow) as FactId[]).flatMap((fact) =>
    isUnknown(topology, fact) ? [{ fact }] : [],
  );
}

/** The design as if these layers were as good as they can be: the load balancer has a partner. */
export function bestCase(index: TopologyIndex, facts: readonly UnknownFact[]): TopologyIndex {
  const draft = new DesignDraft(index);
  const layers = openLayers(index).filter(({ fact }) => facts.some((each) => each.fact === fact));
  for (const { fact } of layers) grow[fact]?.(draft);
  if (draft.index === index) return index;
  const { topology } = draft.index;
  const isGuessed = ({ id }: { readonly id: string }): boolean => !index.elements.has(id);
  // An unseen partner is a copy of its twin, with the faults of its files.
  const [twin] = index.loadBalancers;
  const components = topology.components.map((each) =>
    each.kind === 'load-balancer' && isGuessed(each) && twin?.faults
      ? { ...each, faults: twin.faults }
      : each,
  );
  const unknown = index.topology.checks.unknown?.filter(
    ({ fact }) => fact === 'etcd-placement' || !layers.some((each) => each.fact === fact),
  );
  const invented =
    twin !== undefined && ifUnknown(index.topology, 'invented', twin.id) !== undefined;
  const copies = invented
    ? draft.index.loadBalancers
        .filter(isGuessed)
        .map(({ id }) => ({ fact: 'invented', element: id }))
    : [];
  return indexTopology({
    ...topology,
    components,
    checks: { ...topology.checks, unknown: [...(unknown ?? []), ...copies] },
  });
}

/** Additions that also create links, in the order in which they need each other. */
const grow: Readonly<Partial<Record<FactId, (draft: DesignDraft) => void>>> = {
  masters: addUsualMasters,
  'etcd-placement': placeEtcd,
  'load-balancers': addPartner,
};

/** Adds masters up to the usual three. */
export function addUsualMasters(draft: DesignDraft): void {
  growMastersTo(draft, 3);
}

/** Adds what may be missing between clients and masters, so that two hosts can hold the VIP. */
export function addPartner(draft: DesignDraft): void {
  if (draft.index.loadBalancers.length === 0) ensureFront(draft);
  else pairLoadBalancers(draft);
}
