import type { TopologyIndex } from '../../../../design/graph/topology-index.ts';

/** Levels of the heat map, from no share of the downtime to the largest. */
export const heatLevels = ['none', 'least', 'low', 'mid', 'high', 'most'] as const;
export type HeatLevel = (typeof heatLevels)[number];

/** Smallest share of each level, except `none`. */
export const heatSteps: Readonly<Record<Exclude<HeatLevel, 'none'>, number>> = {
  least: 0,
  low: 0.03,
  mid: 0.1,
  high: 0.25,
  most: 0.5,
};

export function heatLevel(share: number): HeatLevel {
  if (share <= 0) return 'none';
  if (share < heatSteps.low) return 'least';
  if (share < heatSteps.mid) return 'low';
  if (share < heatSteps.high) return 'mid';
  return share < heatSteps.most ? 'high' : 'most';
}

/** Maps the heat of elements to shapes. A cluster passes it to its members. */
export function heatOfShapes(
  index: TopologyIndex,
  heat: ReadonlyMap<string, number>,
): ReadonlyMap<string, number> {
  const painted = new Map<string, number>();
  const add = (id: string, share: number): void => {
    painted.set(id, Math.min(1, (painted.get(id) ?? 0) + share));
  };
  for (const [id, share] of heat) {
    const cluster = index.clusters.get(id);
    add(id, share);
    if (cluster !== undefined) for (const { component } of cluster.members) add(component, share);
  }
  return painted;
}
