import { describe, expect, it } from 'vitest';
import { computeTolerance } from '../../verdict/analysis/compute-tolerance.ts';
import { applyCommand } from '../../design/commands/apply.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { topology } from '../../testing/topology-builder.ts';
import { addedElementId, commandForPaletteItem } from './place-item.ts';
import { firstValidAddition } from './plan-palette-drop.ts';
import { suggestLocations } from './suggest-locations.ts';

const index = indexTopology(
  topology()
    .domain('region', 'region-1')
    .zones(1, 'region-1')
    .controlPlanes(1)
    .host('bare', 'zone-a')
    .build(),
);
const etcd = { make: 'component', kind: 'etcd' } as const;
const master = { make: 'component', kind: 'control-plane' } as const;

describe('suggestLocations', () => {
  it('chooses the selected host, or the host of the selected component', () => {
    expect(suggestLocations(index, etcd, new Set(['host-bare']))[0]).toEqual({ host: 'host-bare' });
    expect(suggestLocations(index, etcd, new Set(['m1']))[0]).toEqual({ host: 'host-m1' });
  });

  it('starts with the first zone if the last one was only just added', () => {
    const zones = topology().zones(3).build();
    const earlier = { ...zones, failureDomains: zones.failureDomains.slice(0, 2) };
    const [of, last] = [indexTopology(zones), new Set(['zone-c'])];
    expect(suggestLocations(of, master, last, earlier)[0]).toEqual({ failureDomain: 'zone-a' });
    expect(suggestLocations(of, master, last, zones)[0]).toEqual({ failureDomain: 'zone-c' });
  });

  it('does not put a second component of a kind on one host', () => {
    expect(suggestLocations(index, master, new Set(['host-m1']))).toEqual([
      { failureDomain: 'zone-a' },
      {},
    ]);
  });

  it('gives a load balancer its own host, also if a host is selected', () => {
    const balancer = { make: 'component', kind: 'load-balancer' } as const;
    for (const id of ['m1', 'host-m1'])
      expect(suggestLocations(index, balancer, new Set([id]))[0]).toEqual({
        failureDomain: 'zone-a',
      });
  });

  it('offers every domain around the selection to a new domain, inside out', () => {
    const rack = { make: 'failure-domain', kind: 'rack' } as const;
    expect(suggestLocations(index, rack, new Set(['m1']))).toEqual([
      { failureDomain: 'zone-a' },
      { failureDomain: 'region-1' },
      {},
    ]);
  });

  it('chooses the free canvas for endpoints, and without zones', () => {
    expect(suggestLocations(index, { make: 'endpoint', kind: 'vip' }, new Set(['m1']))).toEqual([
      {},
    ]);
    expect(suggestLocations(indexTopology(topology().build()), etcd, new Set())).toEqual([{}]);
  });

  it('chooses the zone with the fewest of a kind without a single selection', () => {
    const drawn = indexTopology(topology().zones(3).controlPlanes(2).vip('10.0.0.9').build());
    const vip = drawn.topology.endpoints[0]!.id;
    for (const selection of [[], [vip], ['m1', 'm2']]) {
      const [first] = suggestLocations(drawn, master, new Set(selection));
      expect(first).toEqual({ failureDomain: 'zone-c' });
    }
  });
});

describe('the best location', () => {
  it('creates a design that survives a zone with clicks alone', () => {
    const zone = { make: 'failure-domain', kind: 'zone' } as const;
    const balancer = { make: 'component', kind: 'load-balancer' } as const;
    const vip = { make: 'endpoint', kind: 'vip' } as const;
    const worker = { make: 'component', kind: 'worker' } as const;
    let design = topology().build();
    let before = design;
    let selected: string | undefined;
    const items = [zone, zone, zone, master, master, master, etcd, etcd, etcd, balancer, balancer];
    const workers = Array.from({ length: 6 }, () => worker);
    for (const item of [...items, vip, ...workers]) {
      const selection = new Set(selected === undefined ? [] : [selected]);
      const index = indexTopology(design);
      const { command } = firstValidAddition(
        index,
        suggestLocations(index, item, selection, before),
        (place) => ({ command: commandForPaletteItem(item, place) }),
      );
      const result = applyCommand(design, command!);
      if (!result.ok) throw new Error(result.reason.text.en);
      selected = addedElementId(design, result.topology, item);
      before = design;
      design = result.topology;
    }
    const masters = design.hosts
      .slice(0, 3)
      .map(({ name, failureDomain }) => [name, failureDomain]);
    const zoneIds = design.failureDomains.map(({ id }) => id);
    expect(masters).toEqual(zoneIds.map((id, at) => [`master-${at + 1}`, id]));
    expect(design.hosts).toHaveLength(5 + 6);
    expect(design.hosts.every(({ failureDomain }) => failureDomain !== undefined)).toBe(true);
    const { host, zone: ofZones } = computeTolerance(indexTopology(design)).tolerates;
    expect([host?.tolerated, ofZones?.tolerated]).toEqual([1, 1]);
  });
});
