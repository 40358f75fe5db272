import type { FactId } from '../../../design/model/provenance/unknown-facts.ts';
import { hasHolders } from '../../../design/model/schema/endpoint-traits.ts';
import type { ComponentKind, Topology } from '../../../design/model/topology.ts';
import { recordUnknownFacts } from '../../unknown.ts';
import { statedFactsOf } from '../simplify/drawing.ts';
import { isLayerDrawnAsOneShape } from './parts.ts';
import type { Recognised } from './recognised.ts';

/** Settings that no diagram contains. */
const neverDrawn = ['kubernetes-version', 'pod-network', 'service-network'] as const;

/**
 * Records each fact that the diagram does not show as unknown.
 * @param assumed ids of the load balancers whose links no line shows
 */
export function withUndrawnFacts(
  topology: Topology,
  recognised: Recognised,
  assumed: readonly string[],
): Topology {
  const unknown = [
    ...neverDrawn,
    ...(recognised.apiName?.name === undefined ? (['endpoint'] as const) : []),
    ...layersMissingFromDiagram(topology, recognised),
  ];
  const vips = topology.endpoints
    .filter((each) => hasHolders(each) && each.address === '')
    .map(({ id }) => ({ fact: 'vip-address', element: id }) as const);
  const invented = assumed.map((element) => ({ fact: 'invented', element }) as const);
  return recordUnknownFacts(topology, unknown, [...vips, ...invented]);
}

/**
 * Returns the facts that are unknown because the diagram omits a layer, such as etcd or zones. A
 * layer that it shows counts as complete.
 */
function layersMissingFromDiagram(
  { hosts, components, endpoints }: Topology,
  { drawing, parts: all }: Recognised,
): FactId[] {
  const parts = all.filter((part) => !statedFactsOf(drawing, part));
  const count = (kind: ComponentKind): number =>
    components.filter((component) => component.kind === kind).length;
  const isSymbol = (kind: ComponentKind): boolean => isLayerDrawnAsOneShape(parts, kind);
  const isMissing = {
    masters: count('control-plane') === 0 || isSymbol('control-plane'),
    'etcd-placement':
      count('etcd') === 0 || drawing.original.flowchart.subgraphs.some((each) => each.isAssumed),
    // Without an endpoint, the layer is unknown unless it has exactly one load balancer: several
    // need a shared VIP or name. One shape “Load balancer” can mean a pair, also behind a VIP.
    'load-balancers':
      (endpoints.length === 0 && count('load-balancer') !== 1) ||
      (endpoints.every(({ kind }) => kind === 'vip') && isSymbol('load-balancer')),
    zones: hosts.every(({ failureDomain }) => failureDomain === undefined),
  };
  return (Object.keys(isMissing) as (keyof typeof isMissing)[]).filter((fact) => isMissing[fact]);
}
