import { expect, it } from 'vitest';
import { migrateDocument } from '../migrate.ts';

const zone = (id: string, more: object = {}) => ({ id, kind: 'zone', name: id, ...more });
const subnet = '10.0.0.0/24';

/** A v2 document with one host. Its address is a placeholder unless it is `typed`. */
function migrated(failureDomains: readonly object[], stretched: boolean, typed?: string) {
  return migrateDocument({
    apiVersion: 'quorate/v2',
    failureDomains,
    hosts: [{ id: 'h', name: 'h', addresses: [typed ?? '10.0.0.21'] }],
    network: { hostSubnets: [{ cidr: subnet, stretched }] },
    checks: { examples: ['10.0.0.21', subnet] },
  });
}

const ofTemplate = ['zone-a', 'zone-b', 'zone-c'].map((id) => zone(id));
const drawn = ['zone-1', 'zone-2', 'zone-3'].map((id) => zone(id));
const unstretched = { hostSubnets: [{ cidr: subnet, stretched: false }] };

it('moves the VLAN and the links of a template to its zones', () => {
  expect(migrated(ofTemplate, true)).toMatchObject({
    failureDomains: ofTemplate.map((each) => ({
      ...each,
      segment: 'template-vlan',
      ownLines: true,
    })),
    network: unstretched,
  });
});

it('gives a found design with routed zones its links, but no VLAN', () => {
  expect(migrated(ofTemplate, false).failureDomains).toEqual(
    ofTemplate.map((each) => ({ ...each, ownLines: true })),
  );
});

it('specifies nothing for a template with a real address, or for drawn zones', () => {
  const typed = migrated(ofTemplate, true, '10.7.0.21');
  expect(typed.failureDomains).toBe(ofTemplate);
  expect(typed).toMatchObject({ network: unstretched });
  expect(migrated(drawn, false).failureDomains).toBe(drawn);
});

it('extends the answer about the third site to all zones without a single uplink', () => {
  const behind = zone('ham', { through: 'fra' });
  const zones = [zone('fra'), zone('ber', { ownLines: true }), behind];
  expect(migrated(zones, false, '10.7.0.21').failureDomains).toEqual([
    zone('fra', { ownLines: true }),
    zones[1],
    behind,
  ]);
});

it('gives the links to a template from before placeholders were marked, and keeps its subnet', () => {
  const network = { hostSubnets: [{ cidr: subnet, stretched: true }] };
  const hosts = [{ id: 'h', name: 'h', addresses: ['10.0.0.21'] }];
  expect(
    migrateDocument({ apiVersion: 'quorate/v1', failureDomains: ofTemplate, hosts, network }),
  ).toMatchObject({
    failureDomains: ofTemplate.map((each) => ({ ...each, ownLines: true })),
    network,
  });
});
