import fc from 'fast-check';
import { expect, it } from 'vitest';
import { readTable } from '../../design/commands/table/read-table.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { importedAndPasted } from '../../testing/imports/both-builders.ts';
import { judge } from '../../verdict/judge/judge.ts';

const heads = ['hostname', 'ip', 'function', 'rack', 'esxi host', 'cpu', 'ram'];
const row = (name: string, last: number, role: string, rack: number, esx = rack): string[] => [
  name,
  `192.168.20.${last}`,
  role,
  `R${rack}`,
  `esx0${esx}`,
  '4',
  '16G',
];
const copied = (rows: readonly string[][]): string =>
  [heads, ...rows].map((cells) => cells.join('\t')).join('\n');

function tableOf(text: string) {
  const reading = readTable(text);
  if (!reading.ok) throw new Error('The list was not read.');
  return reading.table;
}

it('keeps the columns of rows from a spreadsheet, whatever spaces their cells have', () => {
  const role = fc.constantFrom(
    'haproxy + keepalived',
    'master, etcd',
    'master+etcd',
    'master + etcd',
    'etcd witness',
    'worker',
    'worker node',
  );
  const remark = fc.constantFrom('', '\n\nVIP 192.168.20.10 (keepalived), gateway 192.168.20.1');
  const title = fc.constantFrom('', '# Server room, production\n');
  fc.assert(
    fc.property(fc.array(role, { minLength: 3, maxLength: 9 }), title, remark, (roles, a, z) => {
      const rows = roles.map((each, at) => row(`srv0${at + 1}`, 21 + at, each, (at % 3) + 1));
      const { fields, rows: read } = tableOf(a + copied(rows) + z);
      const racks = read.slice(0, rows.length).map((cells) => cells[fields.indexOf('rack')]);
      expect(racks).toEqual(rows.map((cells) => cells[3]));
    }),
  );
});

it('names a line with subnets that it does not use', () => {
  const lines = ['VPC 10.40.0.0/16', 'Subnets: 10.40.0.0/20 (a), 10.40.16.0/20 (b)'];
  const list = 'name,ip,role,zone\ncp-1,10.40.0.20,master,a\ncp-2,10.40.16.20,master,b';
  expect(tableOf([...lines, list].join('\n')).notes).toEqual(lines);
});

it('asks nothing about a line that only gives the subnet of a zone', async () => {
  const rows = [1, 2, 3].map((n) => `cp-${n},10.40.${n}.20,master+etcd,fra-${n}`);
  const list = `name,ip,role,zone\n${rows.join('\n')}`;
  const openFactsOf = async (text: string) =>
    (await importedAndPasted(text)).map(({ topology }) => topology.checks.unknown);
  expect(await openFactsOf(`fra-1: 10.40.1.0/24\n\n${list}`)).toEqual(await openFactsOf(list));
});

it('is not green if one hypervisor is listed in two racks', async () => {
  const listWith = (secondHypervisor: number): string =>
    copied([
      row('lb-1', 5, 'haproxy', 1),
      row('lb-2', 6, 'haproxy', 3),
      row('cp-1', 11, 'master+etcd', 1),
      row('cp-2', 12, 'master+etcd', 2, secondHypervisor),
      row('cp-3', 13, 'master+etcd', 3),
      ['api', '192.168.20.10', 'VIP'],
    ]);
  const coloursOf = async (text: string) =>
    (await importedAndPasted(text)).map(({ topology }) => judge(indexTopology(topology)).colour);
  expect(await coloursOf(listWith(2))).toEqual(['green', 'green']);
  expect(await coloursOf(listWith(1))).toEqual(['amber', 'amber']);
});

it('takes the roles from the column “Role”, and not from “Type”', () => {
  const { fields } = tableOf(
    'Name,Type,IP,Role\ncp-1,m6i.large,10.0.0.11,master\ncp-2,,10.0.0.12,master',
  );
  expect(fields.indexOf('role')).toBe(3);
});
