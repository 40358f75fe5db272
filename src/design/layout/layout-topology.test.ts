import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { topology } from '../../testing/topology-builder.ts';
import { indexTopology } from '../graph/topology-index.ts';
import { emptyTopology, topologySchema, type Topology } from '../model/topology.ts';
import { domainAtPoint, hostAtPoint, toDomainCoordinates } from './hit.ts';
import { layoutTopology } from './layout-topology.ts';
import type { Layout } from './layout.ts';
import { cardHeight, endpointWidth, hostHeight, hostWidth, shapeGap } from './metrics.ts';
import type { Rect } from './rect.ts';

const layoutOf = (topology: Topology): Layout => layoutTopology(indexTopology(topology));
const topologyWith = (parts: object): Topology =>
  topologySchema.parse({ ...emptyTopology('t'), ...parts });

const overlap = (a: Rect, b: Rect): boolean =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
const isInside = (inner: Rect, outer: Rect): boolean =>
  inner.x >= outer.x &&
  inner.y >= outer.y &&
  inner.x + inner.width <= outer.x + outer.width &&
  inner.y + inner.height <= outer.y + outer.height;

const someTopology = (withPlacements: boolean): fc.Arbitrary<Topology> =>
  fc
    .record({
      parents: fc.array(fc.nat(30), { maxLength: 12 }),
      hosts: fc.array(fc.nat(30), { maxLength: 25 }),
      components: fc.array(
        fc.tuple(fc.constantFrom('load-balancer', 'control-plane', 'etcd', 'worker'), fc.nat(30)),
        { maxLength: 40 },
      ),
      endpoints: fc.nat(3),
      placed: fc.array(
        fc.record({
          n: fc.nat(40),
          x: fc.integer({ min: -500, max: 2000 }),
          y: fc.integer({ min: -500, max: 2000 }),
          width: fc.integer({ min: 0, max: 600 }),
          height: fc.integer({ min: 0, max: 600 }),
        }),
        { maxLength: withPlacements ? 12 : 0 },
      ),
    })
    .map(({ parents, hosts, components, endpoints, placed }) => {
      const domains = parents.map((parent, n) => ({
        id: `d${n}`,
        kind: 'switch',
        name: `d${n}`,
        ...(parent < n ? { parent: `d${parent}` } : {}),
      }));
      const drawnHosts = hosts.map((domain, n) => ({
        id: `h${n}`,
        name: `h${n}`,
        ...(domain < domains.length ? { failureDomain: `d${domain}` } : {}),
      }));
      const ways = Array.from({ length: endpoints }, (_, n) => ({
        id: `e${n}`,
        kind: 'dns',
        name: `e${n}`,
      }));
      const placeable = [...domains, ...drawnHosts, ...ways].map(({ id }) => id);
      return topologyWith({
        failureDomains: domains,
        hosts: drawnHosts,
        components:
          drawnHosts.length === 0
            ? []
            : components.map(([kind, host], n) => ({
                id: `c${n}`,
                kind,
                name: `c${n}`,
                host: `h${host % drawnHosts.length}`,
              })),
        endpoints: ways,
        layout: Object.fromEntries(
          placed.flatMap(({ n, ...placement }) => {
            const id = placeable[n];
            return id === undefined ? [] : [[id, placement]];
          }),
        ),
      });
    });

/** Pairs of siblings that overlap. */
function overlappingSiblings({ shapes }: Layout): string[] {
  const all = [...shapes.values()];
  return all.flatMap((a, at) =>
    all
      .slice(at + 1)
      .filter((b) => a.parent === b.parent && overlap(a.rect, b.rect))
      .map((b) => `${a.id} ${b.id}`),
  );
}

function shapesOutsideParent({ shapes }: Layout): string[] {
  return [...shapes.values()].flatMap((shape) => {
    const parent = shape.parent === undefined ? undefined : shapes.get(shape.parent);
    return parent === undefined || isInside(shape.rect, parent.rect) ? [] : [shape.id];
  });
}

describe('layout', () => {
  it('never overlaps siblings and keeps children inside, for any stored positions', async () => {
    for (const withPlacements of [false, true]) {
      await fc.assert(
        fc.property(someTopology(withPlacements), (topology) => {
          const layout = layoutOf(topology);
          expect(overlappingSiblings(layout)).toEqual([]);
          expect(shapesOutsideParent(layout)).toEqual([]);
          const { failureDomains, hosts, components, endpoints } = topology;
          expect(new Set([...layout.shapes.keys(), ...layout.stackOf.keys()]).size).toBe(
            failureDomains.length + hosts.length + components.length + endpoints.length,
          );
          expect(layoutOf(topology)).toEqual(layout);
        }),
      );
    }
  });

  it('puts free shapes in rows: endpoint, load balancers, masters, etcd, workers', () => {
    const host = (id: string) => ({ id, name: id });
    const component = (id: string, kind: string) => ({ id: `${id}-c`, name: id, kind, host: id });
    const { shapes } = layoutOf(
      topologyWith({
        hosts: ['w', 'e', 'm1', 'm2', 'l'].map(host),
        components: [
          component('w', 'worker'),
          component('e', 'etcd'),
          component('m1', 'control-plane'),
          component('m2', 'control-plane'),
          component('l', 'load-balancer'),
        ],
        endpoints: [{ id: 'v', kind: 'vip', name: 'v' }],
      }),
    );
    const rows = ['v', 'l', 'm1', 'e', 'w'].map((id) => shapes.get(id)!.rect.y);
    expect(rows).toEqual(rows.toSorted((a, b) => a - b));
    expect(new Set(rows).size).toBe(5);
    expect(shapes.get('m2')?.rect.y).toBe(shapes.get('m1')?.rect.y);
    expect(shapes.get('m1')?.rect).toMatchObject({ height: hostHeight(1) });
  });

  it('makes all cards as wide as the longest name needs', () => {
    const design = topology().zones(2).controlPlanes(2).externalEtcd(3).build();
    const [first = '', ...others] = design.hosts.map(({ id }) => id);
    const named = (name: string) => ({
      ...design,
      hosts: design.hosts.map((host) => (host.id === first ? { ...host, name } : host)),
    });
    const widths = (of: Topology) => {
      const { shapes } = layoutOf(of);
      return new Set([first, ...others].map((id) => shapes.get(id)?.rect.width));
    };
    expect(widths(named('payments-etcd-01'))).toEqual(new Set([184]));
    expect(widths(named('a-name-that-is-much-longer-than-others-01'))).toEqual(
      new Set([hostWidth]),
    );
  });

  it('moves a placed zone with its hosts, which stay in their slots', () => {
    const design = topology().zones(2).controlPlanes(2).build();
    const offsetIn = ({ shapes }: Layout): number[] => {
      const [zone, host] = [shapes.get('zone-b')!.rect, shapes.get('host-m2')!.rect];
      return [host.x - zone.x, host.y - zone.y];
    };
    const layout = { 'zone-b': { x: 900, y: -50, width: 3000 }, 'host-m2': { x: 500, y: 400 } };
    const placed = layoutOf({ ...design, layout });
    expect(placed.shapes.get('zone-b')?.rect).toMatchObject({ x: 900, y: -50 });
    expect(offsetIn(placed)).toEqual(offsetIn(layoutOf(design)));
  });

  it('draws a few workers as cards, and more as one stack in each column', () => {
    const kinds = (workers: number): string[] => {
      const { shapes } = layoutOf(topology().zones(3).stacked(3).workers(workers).build());
      return [...shapes.values()].flatMap(({ id, kind, hosts }) =>
        id.startsWith('host-w') ? [`${kind} ${hosts?.length ?? 1}`] : [],
      );
    };
    expect(kinds(6)).toEqual(Array.from({ length: 6 }, () => 'host 1'));
    expect(kinds(7)).toEqual(['stack 3', 'stack 2', 'stack 2']);
    expect(kinds(999)).toEqual(['stack 333', 'stack 333', 'stack 333']);
  });

  it('leaves out the frames of hypervisors with only workers if the table gets too wide', () => {
    const builder = topology().zones(1).domain('hypervisor', 'esx-0', 'zone-a');
    builder.stacked(3, { in: ['esx-0'] });
    for (let at = 1; at < 10; at += 1) {
      builder.domain('hypervisor', `esx-${at}`, 'zone-a').workers(1, { in: [`esx-${at}`] });
    }
    const { shapes } = layoutOf(builder.build());
    const frames = [...shapes.values()].filter(({ kind }) => kind === 'failure-domain');
    expect(frames.map(({ id }) => id)).toEqual(['zone-a', 'esx-0']);
    expect(shapes.get('host-w1')).toMatchObject({ parent: 'zone-a', hosts: { length: 9 } });
  });

  it('aligns the masters of neighbouring zones, and makes the zones equally high', () => {
    const { shapes } = layoutOf(
      topologyWith({
        failureDomains: ['a', 'b'].map((id) => ({ id, kind: 'zone', name: id })),
        hosts: [
          { id: 'lb', name: 'lb', failureDomain: 'a' },
          { id: 'm1', name: 'm1', failureDomain: 'a' },
          { id: 'm2', name: 'm2', failureDomain: 'b' },
        ],
        components: [
          { id: 'lb-c', kind: 'load-balancer', name: 'lb', host: 'lb' },
          { id: 'm1-c', kind: 'control-plane', name: 'm1', host: 'm1' },
          { id: 'm2-c', kind: 'control-plane', name: 'm2', host: 'm2' },
        ],
      }),
    );
    expect(shapes.get('m2')?.rect.y).toBe(shapes.get('m1')?.rect.y);
    expect(shapes.get('m2')?.rect.y).toBeGreaterThan(shapes.get('lb')?.rect.y ?? Infinity);
    expect(shapes.get('b')?.rect.height).toBe(shapes.get('a')?.rect.height);
  });

  it('makes an endpoint as wide as the zones that it reaches, until it is placed', () => {
    const design = topology().zones(3).stacked(3).loadBalancers(2).vip('10.0.0.100').build();
    const { shapes } = layoutOf(design);
    const [first, second] = [shapes.get('zone-a')!.rect, shapes.get('zone-b')!.rect];
    expect(shapes.get('vip')?.rect).toMatchObject({
      x: first.x,
      width: second.x + second.width - first.x,
    });
    const placed = layoutOf({ ...design, layout: { vip: { x: 0, y: -200 } } });
    expect(placed.shapes.get('vip')?.rect.width).toBe(endpointWidth);
  });

  it('leaves all other cards in their slots when one is moved, and makes the moved one give way', () => {
    const design = topology().stacked(3).loadBalancers(2).build();
    const { shapes } = layoutOf(design);
    const { x, y } = shapes.get('host-lb1')!.rect;
    for (const place of [
      { x: 900, y: 400 },
      { x, y },
    ]) {
      const moved = layoutOf({ ...design, layout: { 'host-m2': place } }).shapes;
      expect(moved.get('host-m2')?.slot).toEqual(shapes.get('host-m2')?.rect);
      for (const id of ['host-m1', 'host-m3', 'host-lb1', 'host-lb2']) {
        expect(moved.get(id)).toEqual(shapes.get(id));
      }
    }
  });

  it('keeps the places of a design that was drawn by hand, also when a card is added', () => {
    const design = topology().controlPlanes(4).build();
    const layout = {
      'host-m1': { x: 470, y: 5, width: 212, locked: true },
      'host-m2': { x: -300, y: 80 },
      'host-m3': { x: 40, y: 300 },
    };
    const { shapes } = layoutOf({ ...design, layout });
    for (const [id, { x, y }] of Object.entries(layout)) {
      expect(shapes.get(id)?.rect).toMatchObject({ x, y });
    }
  });

  it('gives a host and its only component one card', () => {
    const { shapes } = layoutOf(topology().controlPlanes(1).build());
    const [host, master] = [shapes.get('host-m1')!.rect, shapes.get('m1')!.rect];
    expect(host.height).toBe(cardHeight);
    expect(isInside(master, host)).toBe(true);
  });

  it('moves only a placed zone aside when its neighbour grows', () => {
    const zones = (hosts: number) =>
      layoutOf(
        topologyWith({
          failureDomains: ['a', 'b', 'c'].map((id) => ({ id, kind: 'zone', name: id })),
          hosts: Array.from({ length: hosts }, (_, n) => ({
            id: `h${n}`,
            name: `h${n}`,
            failureDomain: 'a',
          })),
          layout: { a: { x: 0, y: 0 }, b: { x: 300, y: 10 }, c: { x: 0, y: 900 } },
        }),
      ).shapes;
    expect(zones(1).get('b')?.rect).toMatchObject({ x: 300, y: 10 });
    const { x, width } = zones(2).get('a')!.rect;
    expect(zones(2).get('b')?.rect).toMatchObject({ x: x + width + shapeGap, y: 10 });
    expect(zones(2).get('c')?.rect).toMatchObject({ x: 0, y: 900 });
  });

  it('accepts ids that are also properties of objects', () => {
    const topology = topologyWith({ hosts: [{ id: 'constructor', name: 'c' }] });
    expect(layoutOf(topology).shapes.get('constructor')?.rect).toMatchObject({ x: 0, y: 0 });
  });

  it('supports deeply nested domains', () => {
    const failureDomains = Array.from({ length: 15_000 }, (_, n) => ({
      id: `d${n}`,
      kind: 'switch',
      name: '',
      ...(n > 0 ? { parent: `d${n - 1}` } : {}),
    }));
    const topology = { ...emptyTopology('deep'), failureDomains } as unknown as Topology;
    expect(layoutOf(topology).shapes.get('d14999')?.depth).toBe(14_999);
  });
});

describe('dropping', () => {
  const topology = topologyWith({
    failureDomains: [
      { id: 'r', kind: 'region', name: 'r' },
      { id: 'z', kind: 'zone', name: 'z', parent: 'r' },
    ],
    hosts: [{ id: 'h', name: 'h', failureDomain: 'z' }],
    layout: { r: { x: 1000, y: 0, width: 900, height: 900 }, z: { x: 100, y: 100 } },
  });
  const layout = layoutOf(topology);

  it('finds the innermost domain and the host at a point', () => {
    const { x, y } = layout.shapes.get('h')!.rect;
    expect(domainAtPoint(layout, { x, y })).toBe('z');
    expect(hostAtPoint(layout, { x, y })).toBe('h');
    expect(domainAtPoint(layout, { x: 1005, y: 5 })).toBe('r');
    expect(domainAtPoint(layout, { x: 10, y: 10 })).toBeUndefined();
  });

  it('ignores dragged shapes with their contents', () => {
    const { x, y } = layout.shapes.get('z')!.rect;
    expect(domainAtPoint(layout, { x, y }, new Set(['z']))).toBe('r');
    expect(domainAtPoint(layout, { x, y }, new Set(['r']))).toBeUndefined();
  });

  it('returns the point relative to the domain, as stored', () => {
    const { x, y } = layout.shapes.get('z')!.rect;
    const point = { x: x + 50, y: y + 70 };
    expect(toDomainCoordinates(layout, 'z', point)).toEqual({ x: 50, y: 70 });
    expect(toDomainCoordinates(layout, undefined, point)).toEqual(point);
  });
});
