import { describe, expect, it } from 'vitest';
import { indexTopology } from '../design/graph/topology-index.ts';
import { templateById } from '../design/model/templates/registry.ts';
import type { Topology } from '../design/model/topology.ts';
import { withDesignName } from '../design/model/with-design-name.ts';
import { svgMarkup } from '../format/svg-element.ts';
import { topology } from '../testing/topology-builder.ts';
import { drawVariants } from './variants-picture.ts';
import { compareVariants } from './variants.ts';

const template = (id = 'stacked-3-zones'): Topology => templateById(id)!.build();
const indexed = (designs: readonly Topology[]) => designs.map((each) => indexTopology(each));
const slideOf = (...designs: Topology[]): string =>
  svgMarkup(drawVariants(indexed(designs), { language: 'en', theme: 'light' }));

function tableOf(...designs: Topology[]) {
  const { rows, notes } = compareVariants(indexed(designs), 'en');
  return Object.fromEntries(
    [...rows, ...notes].map(({ name, cells }) => [name, cells.map(({ text }) => text)]),
  );
}

const threeZones = (masters = 3) =>
  topology().zones(3).stacked(masters).loadBalancers(2).vip('10.0.0.100').oneSegment();

const links = 'Needs independent links between zone-a, zone-b and zone-c';

it('says what happens to each design, its hosts and its downtime', () => {
  expect(tableOf(template(), template('bad-two-zones-2-1'))).toEqual({
    'One host fails': ['API stays up', 'API stays up'],
    'zone-a is lost': ['API stays up', 'API goes down'],
    'zone-b is lost': ['API stays up', 'API stays up'],
    'zone-c is lost': ['API stays up', 'Not used'],
    'A site is lost, then one more host': ['API goes down in some cases', 'API goes down'],
    Hosts: ['8, including 3 workers', '5'],
    'Hosts per site': ['3 in zone-a, 3 in zone-b, 2 in zone-c', '3 in zone-a, 2 in zone-b'],
    'Expected downtime': ['About 3 minutes of downtime a year', 'About 4 hours of downtime a year'],
    'Relies on': [
      `One network across zone-a and zone-b\n${links}`,
      'One network across zone-a and zone-b',
    ],
  });
});

it('shows the failover time only if the designs differ in it', () => {
  const withDns = topology().zones(3).stacked(3).loadBalancers(2);
  withDns.dnsName(['lb1', 'lb2'], { healthChecks: true, ttl: 30 });
  expect(tableOf(threeZones().build(), withDns.build())).toMatchObject({
    'Failover time, one host': ['Up to 10 s', 'Up to 60 s'],
    'Failover time, one site': ['Up to 10 s', 'Up to 60 s'],
  });
  const rows = Object.keys(tableOf(threeZones().build(), threeZones().workers(3).build()));
  expect(rows.join()).not.toContain('Failover');
});

it('names the roles of two failures, so that five masters do not hide two load balancers', () => {
  expect(tableOf(threeZones().build(), threeZones(5).build())).toMatchObject({
    'Two masters fail at once': ['API goes down', 'API stays up'],
    'Two load balancers fail at once': ['API goes down', 'API goes down'],
  });
});

it('does not let a design without sites look better than one with sites', () => {
  const flat = topology().stacked(3).loadBalancers(2).vip('10.0.0.100').build();
  expect(tableOf(template('bad-two-zones-2-1'), flat)).toMatchObject({
    'One site is lost': [
      'API goes down in the case of zone-a',
      'API goes down if all hosts are in one site',
    ],
    'Expected downtime': [
      'About 4 hours of downtime a year',
      expect.stringMatching(/^About 4 hours .* in one site\. .* if site failures are excluded\.$/),
    ],
  });
});

it('stars only the events that the open question decides', () => {
  const open = threeZones().with(({ network }) => (network.hostSubnets = []));
  expect(tableOf(threeZones().build(), open.build())).toMatchObject({
    'One host fails': ['API stays up', 'API stays up*'],
    'zone-a is lost': ['API stays up', 'API stays up*'],
    'zone-c is lost': ['API stays up', 'API stays up'],
    'Relies on': [
      `One network across zone-a and zone-b\n${links}`,
      `* Not confirmed: one network across zone-a and zone-b\n${links}`,
    ],
  });
});

describe('a storage array under two masters', () => {
  const onArray = (stated: { redundant?: boolean }): Topology =>
    threeZones()
      .with(({ failureDomains, hosts }) => {
        failureDomains.push({ id: 'san', kind: 'storage', name: 'san', ...stated });
        for (const host of hosts.slice(0, 2)) host.storage = 'san';
      })
      .build();

  it('has its row', () => {
    const designs = [onArray({ redundant: true }), onArray({ redundant: false }), onArray({})];
    const table = tableOf(threeZones().build(), ...designs);
    expect(table['One storage array fails']).toEqual([
      'Not used',
      'API stays up',
      'API goes down',
      'API goes down*',
    ]);
    expect(table['One host fails']).toEqual(Array(4).fill('API stays up'));
    expect(table['Relies on']?.[3]).toContain('* Unless the storage “san” is redundant');
  });
});

it('promises no survival for a design with a mistyped address, and says why', () => {
  const broken = template();
  broken.hosts.find(({ name }) => name === 'master-1')!.addresses = ['10.0.0.999'];
  const table = tableOf(template(), broken);
  expect(Object.values(table).filter(([, cell]) => cell?.startsWith('Keeps'))).toEqual([]);
  expect(table['Open problem']).toEqual(['', expect.stringContaining('10.0.0.999')]);
});

it('tells designs with one title apart', () => {
  expect(compareVariants(indexed([template(), template()]), 'en').titles).toEqual([
    'Three masters in three zones (A)',
    'Three masters in three zones (B)',
  ]);
});

it('draws the designs and the table as one picture, with names as text', () => {
  const svg = slideOf(template(), withDesignName(template(), '<script>'));
  expect(svg.match(/>master-1<\/text>/g)).toHaveLength(2);
  expect(svg).toContain('>zone-a is lost</text>');
  expect(svg).toContain('&lt;script');
  expect(svg).not.toContain('<script');
});

it('leaves out pictures that would be too small to read', () => {
  const svg = slideOf(...Array.from({ length: 4 }, () => threeZones(7).build()));
  expect(svg).not.toContain('>master-1</text>');
  expect(svg).toContain('>zone-a is lost</text>');
});
