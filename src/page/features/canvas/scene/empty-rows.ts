import { locationForNewHost } from '../../../../design/commands/layers/places.ts';
import { indexTopology, type TopologyIndex } from '../../../../design/graph/topology-index.ts';
import type { Layout } from '../../../../design/layout/layout.ts';
import type { Rect } from '../../../../design/layout/rect.ts';
import { componentSchema, hostSchema } from '../../../../design/model/topology.ts';
import { isUnknown } from '../../../../design/model/provenance/unknown-facts.ts';
import { locationsIn } from '../../../../design/model/storage.ts';

/** A layer without hosts, drawn as one placeholder for each host that it usually has. */
export interface EmptyRow {
  readonly kind: keyof typeof usualCounts;
  readonly slots: readonly Rect[];
}

const usualCounts = { 'load-balancer': 2, 'control-plane': 3, etcd: 3 } as const;

/** Lays out a design with room for the layers that it lacks. */
export function layoutWithEmptyRows(
  index: TopologyIndex,
  layoutOf: (index: TopologyIndex) => Layout,
): { readonly layout: Layout; readonly emptyRows: readonly EmptyRow[] } {
  const kinds = emptyLayers(index);
  if (kinds.length === 0) return { layout: layoutOf(index), emptyRows: [] };
  const { topology } = index;
  // Placeholder hosts reserve the room. Their ids contain spaces, so they cannot clash with real
  // ids.
  const cards = kinds.flatMap((kind) =>
    placeholderDomains(index, usualCounts[kind]).map((failureDomain, at) => ({
      kind,
      host: `slot ${kind} ${at}`,
      failureDomain,
    })),
  );
  const blank = hostSchema.parse({ id: 'slot', name: 'slot' });
  const layout = layoutOf(
    indexTopology({
      ...topology,
      hosts: [
        ...topology.hosts,
        ...cards.map(({ host, failureDomain }) => ({ ...blank, id: host, failureDomain })),
      ],
      components: [
        ...topology.components,
        ...cards.map(({ kind, host }) => ({
          ...componentSchema.parse({ id: 'slot', name: 'slot', host: 'slot', kind }),
          id: `${host} part`,
          host,
        })),
      ],
    }),
  );
  const shapes = new Map(layout.shapes);
  for (const { host } of cards) for (const id of [host, `${host} part`]) shapes.delete(id);
  const emptyRows = kinds.map((kind) => ({
    kind,
    slots: cards.flatMap(
      (card) => (card.kind === kind && layout.shapes.get(card.host)?.rect) || [],
    ),
  }));
  return { layout: { ...layout, shapes }, emptyRows };
}

function emptyLayers(index: TopologyIndex): readonly EmptyRow['kind'][] {
  const { hosts, endpoints, layout, checks } = index.topology;
  // No placeholder rows if the design is empty or every shape has a manual position.
  const shapes = [...endpoints, ...locationsIn(index.topology), ...hosts];
  if (shapes.every(({ id }) => Object.hasOwn(layout, id))) return [];
  // Of the endpoints, only a VIP needs load balancers.
  const lacksFront =
    index.loadBalancers.length === 0 &&
    endpoints.every(({ kind }) => kind === 'vip') &&
    !isUnknown(index.topology, 'load-balancers');
  return [
    ...(lacksFront ? (['load-balancer'] as const) : []),
    ...(index.controlPlanes.length === 0 ? (['control-plane'] as const) : []),
    ...(index.etcdMembers.length === 0 && !checks.datastore ? (['etcd'] as const) : []),
  ];
}

/**
 * The failure domain of each of `count` placeholders, chosen as for new hosts. All are undefined if
 * an automatically placed host is outside every domain.
 */
function placeholderDomains(index: TopologyIndex, count: number): readonly (string | undefined)[] {
  const { topology } = index;
  const isOutside = topology.hosts.some(
    ({ id, failureDomain }) => failureDomain === undefined && !Object.hasOwn(topology.layout, id),
  );
  const taken: (string | undefined)[] = [];
  while (taken.length < count) taken.push(isOutside ? undefined : locationForNewHost(index, taken));
  return taken;
}
