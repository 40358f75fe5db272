import { describe, expect, it } from 'vitest';
import { indexTopology } from '../../../../design/graph/topology-index.ts';
import { layoutTopology } from '../../../../design/layout/layout-topology.ts';
import { canvasLinkPath, pointsOnSvgPath } from '../../../../design/layout/link-path.ts';
import { rectsOverlap, type Rect } from '../../../../design/layout/rect.ts';
import type { RouteEnd } from '../../../../design/layout/route-link.ts';
import { lineOverlapsCard } from '../../../../design/layout/way-around.ts';
import { templateById } from '../../../../design/model/templates/registry.ts';
import type { Topology } from '../../../../design/model/topology.ts';
import { membershipId } from '../../../../design/graph/connections.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { explainScenario } from '../../../../verdict/analysis/scenario/explain-scenario.ts';
import { simulateScene } from '../../../../verdict/analysis/scenario/simulate-scene.ts';
import type { LinkEnd } from './lines.ts';
import { elementOfLine, buildCanvasLinks, type CanvasLink } from './links.ts';

function linksOf(document: Topology, ...selected: string[]): CanvasLink[] {
  const index = indexTopology(document);
  const layout = layoutTopology(index);
  return buildCanvasLinks({
    index,
    layout,
    selection: new Set(selected),
    marks: new Map(),
    played: undefined,
    describe: (from, to) => `${from} ${to}`,
  });
}

const countByKind = (links: readonly CanvasLink[]): Record<string, number> => {
  const counts: Record<string, number> = {};
  for (const { data } of links) {
    if (data !== undefined) counts[data.kind] = (counts[data.kind] ?? 0) + 1;
  }
  return counts;
};

describe('the lines around a card on free space', () => {
  const stacked = topology().stacked(3).loadBalancers(2).vip('10.0.0.100').build();
  const external = topology()
    .controlPlanes(3)
    .externalEtcd(3)
    .loadBalancers(2)
    .vip('10.0.0.100')
    .build();
  const places = [-420, -200, 30, 250, 470, 700].flatMap((x) =>
    [-220, -20, 130, 300, 480, 700].map((y) => ({ x, y })),
  );

  it.each([
    ['stacked', stacked],
    ['external', external],
  ])('pass behind no card, with %s etcd', (_name, design) => {
    const behind = design.hosts.flatMap(({ id }) =>
      places.flatMap((place) => {
        const moved = { ...design, layout: { [id]: place } };
        const { shapes } = layoutTopology(indexTopology(moved));
        const rectOf = (shape: string): Rect => shapes.get(shape)!.rect;
        const cards = [...design.hosts, ...design.endpoints].map((each) => each.id);
        const { x, y, width, height } = rectOf(id);
        const room = { x: x - 30, y: y - 30, width: width + 60, height: height + 60 };
        if (cards.some((card) => card !== id && rectsOverlap(room, rectOf(card)))) return [];
        const end = (shape: string, { host = shape, ...rest }: LinkEnd): RouteEnd => ({
          ...rest,
          shape: rectOf(shape),
          card: rectOf(host),
        });
        return linksOf(moved).flatMap(({ source, target, data }) => {
          const [from, to] = [end(source, data!.source), end(target, data!.target)];
          const [path] = canvasLinkPath(from, to, data!.kind, data!.lane, data!.detour);
          return cards
            .filter((card) => rectOf(card) !== from.card && rectOf(card) !== to.card)
            .filter((card) => lineOverlapsCard(pointsOnSvgPath(path), rectOf(card)))
            .map((card) => `${id} at ${x},${y}: ${source} to ${target} behind ${card}`);
        });
      }),
    );
    expect(behind).toEqual([]);
  });
});

describe('buildCanvasLinks', () => {
  it('draws forwarding links and VIP members, but no link inside a host', () => {
    const links = linksOf(
      topology().zones(3).stacked(3).loadBalancers(2).vip('10.0.0.100').build(),
    );
    expect(countByKind(links)).toEqual({ forwards: 6, vrrp: 2, member: 2 });
    expect(links.find(({ id }) => id === membershipId('vip', 'lb1'))).toMatchObject({
      source: 'vip',
      target: 'lb1',
      selectable: true,
    });
  });

  it('connects masters to each member of an external cluster, and these to each other', () => {
    const links = linksOf(topology().controlPlanes(2).externalEtcd(3).build(), 'm1-etcd');
    expect(countByKind(links)).toEqual({ 'stores-in': 6, member: 2 });
    const selected = links.filter((link) => link.selected === true);
    expect(selected.map(({ source, target }) => `${source} ${target}`)).toEqual([
      'm1 e1',
      'm1 e2',
      'm1 e3',
    ]);
    expect(new Set(selected.map(({ id }) => elementOfLine(id)))).toEqual(new Set(['m1-etcd']));
  });

  it('draws links from row to row on one line', () => {
    const links = linksOf(topology().controlPlanes(3).loadBalancers(2).build());
    const heights = links.map(({ data }) => data?.lane?.y);
    expect(new Set(heights).size).toBe(1);
    expect(heights[0]).toBeGreaterThan(0);
  });

  it('joins load balancers on masters, and draws their links only for a selected one', () => {
    const document = templateById('lb-on-masters')!.build();
    expect(countByKind(linksOf(document))).toEqual({ vrrp: 3, member: 2, peer: 2 });
    const [balancer] = document.components.filter(({ kind }) => kind === 'load-balancer');
    expect(countByKind(linksOf(document, balancer!.id))['forwards']).toBe(3);
  });

  it('emphasises the links of the selected component or host', () => {
    const document = topology().controlPlanes(2).loadBalancers(1).build();
    const active = (selected: string): string[] =>
      linksOf(document, selected)
        .filter(({ data }) => data?.active)
        .map(({ id }) => id);
    expect(active('m1')).toEqual(['lb1-m1']);
    expect(active('host-m2')).toEqual(['lb1-m2']);
    expect(active('lb1-m2')).toEqual(['lb1-m2']);
  });

  it('returns the row of an end in its host', () => {
    const [link] = linksOf(topology().stacked(1).loadBalancers(1).build());
    expect(link?.data?.target).toEqual({ host: 'host-m1', first: true, last: false });
  });
});

it('draws a cut through etcd once, between the zones, and not for each master’s links', () => {
  const design = topology()
    .zones(2)
    .controlPlanes(4)
    .externalEtcd(1)
    .with((each) => {
      for (const { id, host } of each.components.slice(0, 4)) {
        each.components.push({ ...each.components[4]!, id: `e-${id}`, name: `e-${id}`, host });
        each.etcdClusters[0]!.members.push({ component: `e-${id}`, learner: false });
      }
    });
  const index = indexTopology(design.build());
  const scenario = { failed: [], cuts: [['zone-a', 'zone-b']] };
  const links = buildCanvasLinks({
    index,
    layout: layoutTopology(index),
    selection: new Set(),
    marks: new Map(),
    played: simulateScene(index, scenario, explainScenario(index, scenario)),
    describe: () => '',
  });
  const cut = links.flatMap(({ data }) => (data?.played === 'cut' ? data : []));
  const zoneOf = (host = '') => index.hosts.get(host)?.failureDomain;
  expect(
    cut
      .filter(({ lane }) => lane === undefined)
      .map(({ kind, source, target }) => [kind, zoneOf(source.host), zoneOf(target.host)]),
  ).toEqual([['member', 'zone-a', 'zone-b']]);
});
