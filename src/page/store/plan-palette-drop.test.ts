import { describe, expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { devicesIn } from '../../design/model/load-balancing/devices.ts';
import { renderMessage, type Message } from '../../design/model/message.ts';
import { topology, type TopologyBuilder } from '../../testing/topology-builder.ts';
import { applyAddition, firstValidAddition, planPaletteDrop } from './plan-palette-drop.ts';
import type { DropPlace } from './place-item.ts';
import type { PaletteItem } from './session-store.ts';

const designs = {
  empty: () => topology(),
  zones: () => topology().zones(3).stacked(3),
  'no-zones': () => topology().stacked(5),
  cloud: () => topology().cluster({ environment: 'aws' }).zones(2).stacked(2),
  'one-balancer': () => topology().stacked(1).loadBalancers(1),
  pair: () => topology().zones(1).stacked(3).loadBalancers(2).vip('10.0.0.100'),
  devices: () => topology().zones(2).stacked(2).externalLoadBalancer(['zone-a']),
  racks: () => topology().zones(1).domain('rack', 'rack-1', 'zone-a').host('h', 'rack-1'),
};
const items = [
  { make: 'component', kind: 'load-balancer' },
  { make: 'component', kind: 'control-plane' },
  { make: 'endpoint', kind: 'vip' },
  { make: 'failure-domain', kind: 'zone' },
] as const;

/** Prints a message as its English text. */
const withTexts = (_: string, value: unknown): unknown =>
  typeof value === 'object' && value !== null && 'text' in value
    ? renderMessage(value as Message, 'en')
    : value;

it.each(Object.entries(designs))('plans every drop on the design %s', async (name, design) => {
  const index = indexTopology(design().build());
  const { hosts, failureDomains } = index.topology;
  const places = [
    {},
    ...failureDomains.slice(0, 1).map(({ id }) => ({ failureDomain: id })),
    ...hosts.slice(0, 1).map(({ id, failureDomain }) => ({ host: id, failureDomain })),
  ];
  const lines = items.flatMap((item) =>
    places.map((place) => {
      const plan = planPaletteDrop(index, item, place, () => true);
      return `${item.kind} on ${JSON.stringify(place)}: ${JSON.stringify(plan, withTexts)}\n`;
    }),
  );
  await expect(lines.join('')).toMatchFileSnapshot(`${import.meta.dirname}/drops/${name}.txt`);
});

const [balancer, master, vip, zone] = items;

/** The plan of a drop, with its messages as texts. */
function planOf(design: TopologyBuilder, item: PaletteItem, place: DropPlace = {}): unknown {
  const plan = planPaletteDrop(indexTopology(design.build()), item, place, () => true);
  return JSON.parse(JSON.stringify(plan, withTexts));
}

describe('a component', () => {
  it('goes to the location of the device on which it is dropped', () => {
    const design = topology().zones(2).externalLoadBalancer(['zone-b']);
    const [host] = devicesIn(design.build()).keys();
    expect(planOf(design, master, { host })).toHaveProperty('command.target', {
      failureDomain: 'zone-b',
    });
  });

  it.each([
    ['another host is outside', topology().host('h').zones(2), {}, {}],
    ['it is dropped on a host', topology().zones(2), { host: 'host-h' }, { host: 'host-h' }],
  ])('is not put into the emptiest zone if %s', (_, design, place, target) => {
    expect(planOf(design, master, place)).toHaveProperty('command.target', target);
  });
});

it.each([
  ['behind an appliance', topology().loadBalancers(1).externalLoadBalancer()],
  ['in a cloud', topology().cluster({ environment: 'aws' }).loadBalancers(2).vip('10.0.0.100')],
  ['behind that of a cloud', topology().cluster({ environment: 'aws' }).cloudLoadBalancer()],
])('a further load balancer %s is a host', (_, design) => {
  expect(planOf(design, balancer)).toMatchObject({ command: { type: 'add-component' } });
});

describe('the API address', () => {
  const sketch = (vrrp = {}) =>
    topology()
      .loadBalancers(2)
      .vip('', vrrp)
      .with(({ hosts }) => hosts.forEach((host) => (host.addresses = [])));

  it('of a sketch is selected instead of added again', () => {
    expect(planOf(sketch(), vip)).toEqual({
      existing: 'vip',
      notice: { message: 'The design already has an API address: vip.' },
    });
  });

  it('is added for a load balancer that has none', () => {
    expect(planOf(sketch({ members: ['lb1'] }), vip)).toEqual({
      command: { type: 'add-endpoint', kind: 'vip' },
    });
  });
});

describe('a new location', () => {
  const sketched = (workers: number, zones = 0) =>
    topology()
      .zones(zones)
      .workers(workers)
      .with(({ hosts }) => hosts.forEach((host) => (host.addresses = [])));
  const inRack = () =>
    topology()
      .domain('region', 'region-1')
      .zones(1, 'region-1')
      .domain('rack', 'rack-1', 'zone-a')
      .domain('hypervisor', 'esx-1', 'rack-1')
      .host('h', 'esx-1');
  const onHost = { host: 'host-h', failureDomain: 'esx-1' };

  it.each([
    ['All 3 hosts move to zone-a', sketched(3), zone, {}],
    ['worker-1 moves to zone-a', sketched(1), zone, {}],
    ['5 hosts move to zone-b', sketched(10, 1), zone, {}],
    ['rack-1 moves to zone-b', inRack(), zone, onHost],
    ['esx-1 moves to rack-2', inRack(), { ...zone, kind: 'rack' } as const, onHost],
    [undefined, inRack(), zone, { failureDomain: 'esx-1' }],
  ])('foretells: %s', (foretold, design, item, place) => {
    expect({ foretold: undefined, ...(planOf(design, item, place) as object) }).toMatchObject({
      foretold,
    });
  });
});

it('takes the first place at which the addition succeeds, or else no place', () => {
  const index = indexTopology(designs.zones().build());
  const add = (...zones: string[]) => {
    const places = zones.map((failureDomain) => ({ failureDomain }));
    const addition = firstValidAddition(index, places, (place) =>
      planPaletteDrop(index, master, place, () => true),
    );
    const result = applyAddition(index.topology, addition);
    return result.ok && result.topology.hosts.at(-1)?.failureDomain;
  };
  expect([add('gone', 'zone-b', 'zone-c'), add('gone')]).toEqual(['zone-b', 'zone-a']);
});
