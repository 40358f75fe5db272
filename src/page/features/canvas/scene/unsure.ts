import { indexTopology, type TopologyIndex } from '../../../../design/graph/topology-index.ts';
import type { Layout } from '../../../../design/layout/layout.ts';
import { boundsOf, type Rect } from '../../../../design/layout/rect.ts';
import type { Component, Host } from '../../../../design/model/topology.ts';
import { isUnknown } from '../../../../design/model/provenance/unknown-facts.ts';
import { locationsIn } from '../../../../design/model/storage.ts';

/**
 * A placeholder for hosts or zones that may exist, but that neither an imported file nor the user
 * has confirmed.
 */
export interface Unsure {
  readonly fact: 'load-balancers' | 'masters' | 'zones';
  readonly rect: Rect;
}

/** Padding between the hosts and the “Zones?” frame around them. */
const around = 8;

/**
 * Lays out a design with room for one more host in each layer that may have more.
 */
export function layoutWithUnconfirmed<Laid extends { readonly layout: Layout }>(
  index: TopologyIndex,
  layoutOf: (index: TopologyIndex) => Laid,
): Laid & { readonly unsure: readonly Unsure[] } {
  const { topology, loadBalancers, controlPlanes } = index;
  if (topology.checks.unknown === undefined) {
    return { ...layoutOf(index), unsure: [] };
  }
  // Only a single load balancer gets a placeholder for another. With two, the open question is
  // whether they share a VIP.
  const layers = [
    ['load-balancers', loadBalancers.length === 1 ? loadBalancers[0] : undefined],
    ['masters', controlPlanes.at(-1)],
  ] as const;
  const others = layers.flatMap(([fact, like]) => {
    const beside = index.hosts.get(like?.host ?? '');
    if (like === undefined || beside === undefined || !isUnknown(topology, fact)) return [];
    const host: Host = { ...beside, id: `unsure ${fact}`, name: '', services: undefined };
    // A copy of each component, so that the card is as high as its neighbour.
    const parts = (index.componentsOnHost.get(beside.id) ?? [])
      .filter((part) => fact === 'masters' || part === like)
      .map((part): Component => ({ ...part, id: `${host.id} ${part.id}`, host: host.id }));
    return [{ fact, host, parts }];
  });
  // Adds the placeholder's etcd member to the original's cluster, because the row layout depends on
  // the clusters of all masters.
  const etcdClusters = topology.etcdClusters.map((cluster) => ({
    ...cluster,
    members: cluster.members.flatMap((member) => [
      member,
      ...others
        .flatMap(({ parts }) =>
          parts.filter(({ id, host }) => id === `${host} ${member.component}`),
        )
        .map(({ id }) => ({ ...member, component: id })),
    ]),
  }));
  const laid = layoutOf(
    others.length === 0
      ? index
      : indexTopology({
          ...topology,
          etcdClusters,
          hosts: [...topology.hosts, ...others.map(({ host }) => host)],
          components: [...topology.components, ...others.flatMap(({ parts }) => parts)],
        }),
  );
  const { shapes: all, isColumn } = laid.layout;
  const unsure = others.flatMap(({ fact, host }): Unsure[] => {
    const rect = all.get(host.id)?.rect;
    return rect === undefined ? [] : [{ fact, rect }];
  });
  const cards = [...all.values()].flatMap(({ kind, rect }) =>
    kind === 'host' || kind === 'stack' ? [rect] : [],
  );
  if (
    isUnknown(topology, 'zones') &&
    locationsIn(index.topology).length === 0 &&
    cards.length > 0 &&
    isColumn !== true
  ) {
    const { x, y, width, height } = boundsOf(cards);
    const rect = {
      x: x - around,
      y: y - 2 * around,
      width: width + 2 * around,
      height: height + 4 * around,
    };
    unsure.push({ fact: 'zones', rect });
  }
  if (others.length === 0) return { ...laid, unsure };
  const shapes = new Map(all);
  for (const { host, parts } of others) for (const { id } of [host, ...parts]) shapes.delete(id);
  return { ...laid, layout: { ...laid.layout, shapes }, unsure };
}
