import { emptyTopology, type Topology } from './topology.ts';
import { locationsIn } from './storage.ts';

/** A copied part of a design, to be pasted into the same design or another one. */
export interface CopiedPart {
  /** The copied elements as a document without references to anything outside it. */
  readonly topology: Topology;
  /** Ids of hosts that were copied only because a copied component needs a host. */
  readonly carriers: readonly string[];
  /**
   * Ids of etcd clusters that were copied without some of their members. When pasted, the copied
   * members join the existing cluster.
   */
  readonly partial: readonly string[];
}

export function emptyCopiedPart(name: string): CopiedPart {
  return { topology: emptyTopology(name), carriers: [], partial: [] };
}

/** Ids of the top-level elements of a part: the shapes that a paste places. */
export function copiedTopLevelIds({ topology, carriers }: CopiedPart): readonly string[] {
  const { hosts, endpoints } = topology;
  return [
    ...endpoints.map(({ id }) => id),
    ...locationsIn(topology).flatMap(({ id, parent }) => (parent === undefined ? [id] : [])),
    ...hosts.flatMap(({ id, failureDomain }) =>
      failureDomain === undefined || carriers.includes(id) ? [id] : [],
    ),
  ];
}
