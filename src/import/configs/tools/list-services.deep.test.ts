import { describe, expect, it } from 'vitest';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { serviceNameIn, servicesOf } from '../../../design/services/services.ts';
import {
  designFromPastedHosts,
  parsePastedTable,
  pasteHostList,
} from '../../../testing/edits/pasted-rows.ts';
import { importedDesign } from '../../../testing/imports/host-files.ts';
import { wordMeanings } from './list-answers.ts';
import { residueOfList } from './list-residue.ts';
import { parseHostList } from './read-list.ts';

const listWith = (...rows: string[]): string =>
  [
    'name,address,role',
    ...[1, 2, 3].map((n) => `cp-${n},10.3.0.1${n},master`),
    'lb-1,10.3.0.5,haproxy',
    'api.shop.net,10.3.0.9,API VIP',
    ...rows,
  ].join('\n');

const servicesIn = (design: Topology): string[] =>
  servicesOf(indexTopology(design)).map((each) =>
    [serviceNameIn(each, 'en'), ...each.hosts.map(({ name }) => name), ...each.addresses].join(' '),
  );

const platform = listWith(
  'apps.shop.net,10.3.0.20,ingress VIP',
  'gate,10.3.0.4,bastion',
  'images,10.3.0.30,registry',
  'login,10.3.0.31,keycloak',
  'vault-7,10.3.0.32,backup',
  'infra-1,10.3.0.33,"dns, ntp"',
  'infra-2,10.3.0.34,DNS',
);

describe.each([
  ['a paste', async (text: string) => designFromPastedHosts(text)],
  ['an import', async (text: string) => (await importedDesign([{ file: 'hosts.csv', text }]))!],
])('%s', (_, read) => {
  it('reads services from the role cells', async () => {
    const design = await read(platform);
    expect(servicesIn(design)).toEqual([
      'Ingress apps.shop.net 10.3.0.20',
      'Bastion gate',
      'Registry images',
      'Keycloak login',
      'Backup vault-7',
      'DNS infra-1 infra-2',
      'NTP infra-1',
    ]);
    expect(design.endpoints.map(({ kind }) => kind)).toEqual(['vip']);
    expect(design.hosts).toHaveLength(10);
  });

  it('does not take keepalived’s state BACKUP for a service', async () => {
    const design = await read(listWith('lb-2,10.3.0.6,BACKUP'));
    expect(servicesIn(design)).toEqual([]);
  });
});

it('asks about none of these words', () => {
  const list = parseHostList(parsePastedTable(platform));
  expect(residueOfList(list)).toEqual([]);
  expect(new Map(wordMeanings(list)).get('ingress VIP')).toBe('ingress-vip');
});

it('names a service after an unknown word that the user calls a host', () => {
  const words = new Map([['Vault', 'host']]);
  const design = designFromPastedHosts(listWith('sec-1,10.3.0.40,Vault'), undefined, { words });
  expect(servicesIn(design)).toEqual(['Vault sec-1']);
});

it('keeps the services that a host already has', () => {
  const design = pasteHostList(designFromPastedHosts(platform), 'name,role\ngate,monitoring');
  expect(design.hosts.find(({ name }) => name === 'gate')?.services).toEqual([
    'bastion',
    'monitoring',
  ]);
});
