import type { TopologyIndex } from '../graph/topology-index.ts';
import { cardLinks } from './card-links.ts';
import type { Layout } from './layout-topology.ts';
import { rowGap, shapeGap } from './metrics.ts';

/** Shapes and the links between them, in the format of ELK, which adds the positions. */
export interface LinkGraph {
  readonly id: string;
  readonly layoutOptions: Readonly<Record<string, string>>;
  readonly children: readonly LinkGraphNode[];
  readonly edges: readonly {
    readonly id: string;
    readonly sources: readonly string[];
    readonly targets: readonly string[];
  }[];
}

export interface LinkGraphNode {
  readonly id: string;
  readonly width: number;
  readonly height: number;
  /** Coordinates of the upper left corner, set by ELK. */
  readonly x?: number;
  readonly y?: number;
}

/** Requests run from top to bottom. Shapes without links between them are placed apart. */
const options = {
  'elk.algorithm': 'layered',
  'elk.direction': 'DOWN',
  'elk.padding': '[top=0,left=0,bottom=0,right=0]',
  'elk.spacing.nodeNode': String(shapeGap),
  'elk.spacing.componentComponent': String(rowGap),
  'elk.layered.spacing.nodeNodeBetweenLayers': String(rowGap),
  'elk.layered.considerModelOrder.strategy': 'NODES_AND_EDGES',
  'elk.layered.nodePlacement.strategy': 'NETWORK_SIMPLEX',
};

/**
 * Returns the graph of some shapes in one container and the links between them. A domain is one box
 * with the links of everything in it, except links to other domains, because no domain should be
 * placed above another.
 */
export function linkGraph(index: TopologyIndex, layout: Layout, ids: readonly string[]): LinkGraph {
  const wanted = new Set(ids);
  const boxOf = (id: string): string | undefined => {
    for (let at: string | undefined = id; at !== undefined; at = layout.shapes.get(at)?.parent) {
      if (wanted.has(at)) return at;
    }
    return undefined;
  };
  const edges = new Map<string, LinkGraph['edges'][number]>();
  for (const [from, to] of cardLinks(index)) {
    const [a, b] = [boxOf(from), boxOf(to)];
    if (a === undefined || b === undefined || a === b) continue;
    if (index.domains.has(a) && index.domains.has(b)) continue;
    const id = `${a} ${b}`;
    edges.set(id, { id, sources: [a], targets: [b] });
  }
  const linked = new Set([...edges.values()].flatMap((edge) => [...edge.sources, ...edge.targets]));
  return {
    id: 'graph',
    layoutOptions: options,
    edges: [...edges.values()],
    children: ids.flatMap((id) => {
      const rect = layout.shapes.get(id)?.rect;
      return rect === undefined || !linked.has(id)
        ? []
        : { id, width: rect.width, height: rect.height };
    }),
  };
}
