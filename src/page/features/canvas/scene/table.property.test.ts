import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { withDeviceCards } from '../../../../design/graph/device-cards.ts';
import { indexTopology, type TopologyIndex } from '../../../../design/graph/topology-index.ts';
import { layerOfHost } from '../../../../design/layout/layers.ts';
import { layoutTopology } from '../../../../design/layout/layout-topology.ts';
import type { Layout, Shape } from '../../../../design/layout/layout.ts';
import { canvasLinkPath, pointsOnSvgPath } from '../../../../design/layout/link-path.ts';
import { domainHeaderHeight } from '../../../../design/layout/metrics.ts';
import { rectsOverlap, type Rect } from '../../../../design/layout/rect.ts';
import { lineOverlapsCard } from '../../../../design/layout/way-around.ts';
import { groupBy } from '../../../../design/model/utils/group-by.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { drawnLines, linkEndOf } from './lines.ts';

const upTo = (max: number, min = 0) => fc.integer({ min, max });

/** Generates realistic designs, with each host in any location or in none. */
const designs = fc
  .record({
    zones: upTo(5),
    hypervisors: fc.array(fc.nat(), { maxLength: 9 }),
    masters: upTo(7, 1),
    isStacked: fc.boolean(),
    members: upTo(5),
    front: fc.constantFrom('vip', 'on masters', 'kube-vip', 'both', 'cloud', 'proxies', 'none'),
    balancers: upTo(3, 1),
    workers: fc.constantFrom(0, 2, 5, 40),
    places: fc.array(fc.nat(), { minLength: 60, maxLength: 60 }),
  })
  .map(({ zones, hypervisors, masters, isStacked, members, front, balancers, workers, places }) => {
    const builder = topology().zones(zones);
    const zoneIds = builder.build().failureDomains.map(({ id }) => id);
    for (const [at, zone] of hypervisors.entries()) {
      builder.domain('hypervisor', `esx-${at}`, zoneIds[zone % zones]);
    }
    if (isStacked) builder.stacked(masters);
    else builder.controlPlanes(masters);
    if (members > 0) builder.externalEtcd(members);
    if (front === 'vip' || front === 'both') builder.loadBalancers(balancers).vip('10.0.0.100');
    if (front === 'on masters') builder.loadBalancersOnMasters().vip('10.0.0.100');
    if (front === 'kube-vip' || front === 'both') builder.kubeVip('10.0.0.101');
    if (front === 'cloud') builder.cloudLoadBalancer();
    if (front === 'proxies') builder.nodeProxy();
    const design = builder.workers(workers).build();
    const hosts = design.hosts.map((host, at) => ({
      ...host,
      failureDomain:
        design.failureDomains[(places[at] ?? 0) % (design.failureDomains.length + 1)]?.id,
    }));
    // Merges stacked and external etcd members into one cluster, as in a design with a witness.
    const all = design.etcdClusters.flatMap((cluster) => cluster.members);
    const etcdClusters = design.etcdClusters.slice(-1).map((each) => ({ ...each, members: all }));
    const links = [...new Map(design.links.map((link) => [link.id, link])).values()];
    return withDeviceCards(indexTopology({ ...design, hosts, etcdClusters, links }));
  });

async function forAllLayouts(check: (index: TopologyIndex, layout: Layout) => void): Promise<void> {
  await fc.assert(
    fc.property(designs, (index) => check(index, layoutTopology(index))),
    { numRuns: 150 },
  );
}

const cardsOf = ({ shapes }: Layout): Shape[] =>
  [...shapes.values()].filter(({ kind }) => kind !== 'component' && kind !== 'failure-domain');

/** The strips at the bottom of the domain frames, where their names are drawn. */
function nameRectsOf({ shapes }: Layout): Rect[] {
  return [...shapes.values()].flatMap(({ kind, rect }) =>
    kind === 'failure-domain'
      ? [{ ...rect, y: rect.y + rect.height - domainHeaderHeight + 8, height: 18 }]
      : [],
  );
}

it('lets no card cover another card or the name of a location', async () => {
  await forAllLayouts((_, layout) => {
    const rects = [...cardsOf(layout).map(({ rect }) => rect), ...nameRectsOf(layout)];
    expect(rects.filter((a) => rects.some((b) => a !== b && rectsOverlap(a, b)))).toEqual([]);
  });
});

it('has one row for each layer, and a witness in the row of the masters', async () => {
  await forAllLayouts((index, layout) => {
    const cards = cardsOf(layout).filter(({ kind }) => kind !== 'endpoint');
    const isEtcdOnMasters = index.controlPlanes.every(({ host }) =>
      index.etcdMembers.some((member) => member.host === host),
    );
    const layerOf = ({ id }: Shape): string => {
      const layer = layerOfHost(index, index.componentsOnHost.get(id));
      return isEtcdOnMasters && layer.startsWith('etcd:') ? 'control-plane' : layer;
    };
    // Compares hosts by the y of their etcd member, if any. A witness card starts lower than the
    // masters, so that the members line up.
    const levelOf = ({ id, rect }: Shape): number => {
      const member = layout.shapes.get(index.etcdMembers.find(({ host }) => host === id)?.id ?? '');
      return member === undefined ? rect.y : member.rect.y + member.rect.height / 2;
    };
    const ids = (groups: Map<unknown, Shape[]>) =>
      Array.from(groups.values(), (own) => own.map(({ id }) => id));
    expect(ids(groupBy(cards, levelOf))).toEqual(ids(groupBy(cards, layerOf)));
  });
});

it('leads no line behind a card or through a name', async () => {
  await forAllLayouts((index, layout) => {
    const { lines, lanes, detours } = drawnLines(index, layout);
    const endAt = (id: string) => {
      const { host = id, first, last } = linkEndOf(index, layout, id);
      return {
        shape: layout.shapes.get(id)!.rect,
        card: layout.shapes.get(host)!.rect,
        first,
        last,
      };
    };
    const obstacles = [...cardsOf(layout).map(({ rect }) => rect), ...nameRectsOf(layout)];
    const hidden = lines.filter(({ id, kind, quiet, ...line }) => {
      const [from, to] = [endAt(line.from), endAt(line.to)];
      const spots = pointsOnSvgPath(
        canvasLinkPath(from, to, kind, lanes.get(id), detours.get(id))[0],
      );
      const others = obstacles.filter((each) => each !== from.card && each !== to.card);
      return quiet !== true && others.some((each) => lineOverlapsCard(spots, each));
    });
    expect(hidden.map(({ id }) => id)).toEqual([]);
  });
});

it('draws each link between two cards, and joins all members of etcd', async () => {
  await forAllLayouts((index, layout) => {
    const { lines } = drawnLines(index, layout);
    const drawn = new Set(lines.map(({ element }) => element));
    const hostOf = (id: string): string => index.components.get(id)?.host ?? id;
    const leavesCard = ({ from, to }: { from: string; to: string }): boolean =>
      (index.clusters.get(to)?.members.map(({ component }) => component) ?? [to]).some(
        (each) => hostOf(each) !== hostOf(from),
      );
    expect(index.topology.links.filter((link) => leavesCard(link) && !drawn.has(link.id))).toEqual(
      [],
    );
    expect(lines.filter(({ kind }) => kind === 'member')).toHaveLength(
      index.etcdMembers.length - index.clusters.size,
    );
  });
});
