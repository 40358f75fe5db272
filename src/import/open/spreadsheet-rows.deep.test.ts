import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { readTable } from '../../design/lists/read-table.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { designFromPastedHosts, pasteHostList } from '../../testing/edits/pasted-rows.ts';
import { importedAndPasted } from '../../testing/imports/both-builders.ts';
import { haproxyFile, importFiles } from '../../testing/imports/imported.ts';
import { importOutcome, openText } from '../../testing/imports/opened-text.ts';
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

it('keeps the columns of rows from a spreadsheet, whatever spaces their cells have', async () => {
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
  await fc.assert(
    fc.property(fc.array(role, { minLength: 3, maxLength: 9 }), title, remark, (roles, a, z) => {
      const rows = roles.map((each, at) => row(`srv0${at + 1}`, 21 + at, each, (at % 3) + 1));
      const { fields, rows: read } = tableOf(a + copied(rows) + z);
      const racks = read.slice(0, rows.length).map((cells) => cells[fields.indexOf('rack')]);
      expect(racks).toEqual(rows.map((cells) => cells[3]));
    }),
  );
});

/** The ways to write a row. The first five show where each cell ends. */
const rowForms: readonly ((cells: readonly string[]) => string)[] = [
  (cells) => cells.join('\t'),
  (cells) => cells.join('; '),
  (cells) => cells.join(' | '),
  (cells) => cells.join('  '),
  (cells) => cells.map((cell) => cell.padEnd(24)).join(''),
  (cells) => cells.join(','),
  (cells) => cells.join(', '),
  (cells) => cells.join(' '),
  (cells) => `- ${cells.join(' ')}`,
];

it('keeps the hosts of a location together in any form of list, or says so', async () => {
  const role = fc.constantFrom(
    'master',
    'master + etcd',
    'master,etcd',
    'control plane',
    'master node',
    'etcd witness',
    'haproxy + keepalived',
  );
  await fc.assert(
    fc.property(
      fc.array(role, { minLength: 3, maxLength: 3 }),
      fc.constantFrom('R%', 'Rack %', 'New Hall%'),
      fc.nat(rowForms.length - 1),
      fc.boolean(),
      async (roles, place, form, hasHeader) => {
        const rows = ['master', 'master', 'worker', 'worker', ...roles].map((each, at) => [
          `srv${at}`,
          `192.168.20.${21 + at}`,
          each,
          place.replace('%', String((at % 3) + 1)),
        ]);
        const head = hasHeader ? [['name', 'ip', 'role', 'zone']] : [];
        const text = [...head, ...rows].map((cells) => rowForms[form]!(cells)).join('\n');
        for (const { topology, leftOut } of await importedAndPasted(text)) {
          const domains = rows.map(
            ([name]) => topology.hosts.find((host) => host.name === name)?.failureDomain,
          );
          const isTogether = domains.every((each, at) => each && each === domains[at % 3]);
          const isNamed = leftOut.some((each) =>
            /^(?:column|guessed-(?:column|apart)) /.test(each),
          );
          expect({ text, isRight: isTogether || isNamed }).toEqual({ text, isRight: true });
          expect(form < 5 && ((hasHeader && isNamed) || new Set(domains).size !== 3)).toBe(false);
        }
      },
    ),
    { numRuns: 50 },
  );
});

it('reads an aligned table in which the longest cell of a column has only one space after it', async () => {
  const rows = [
    ['name', 'ip', 'role', 'zone'],
    ['m1', '10.0.0.1', 'master', 'dc1'],
    ['m2', '10.0.0.2', 'master', 'dc2'],
    ['master3', '10.0.0.3', 'master', 'dc1'],
    ['w1', '10.0.0.4', 'worker', 'dc3'],
    ['api', '10.0.0.9', 'vip', ''],
  ];
  const gap = fc.integer({ min: 1, max: 3 });
  await fc.assert(
    fc.property(fc.tuple(gap, gap, gap), (gaps) => {
      const lines = rows.map((cells) =>
        cells.map((cell, at) => cell.padEnd(rows[3]![at]!.length + (gaps[at] ?? 0))).join(''),
      );
      expect(tableOf(lines.join('\n')).rows).toEqual(rows.slice(1));
    }),
  );
});

it('takes no column of roles for zones, even if it cannot read the roles exactly', () => {
  const { fields } = tableOf(
    'cp-1;10.0.0.11;master etcd;Paris\ncp-2;10.0.0.12;master etcd;Nice\narb;10.0.0.13;etcd witness;Nice',
  );
  expect(fields).toEqual(['name', 'address', 'role', 'zone']);
});

it('keeps an empty cell in an aligned table without a header', () => {
  const { rows } = tableOf(`cp-1  fra  master + etcd  10.0.0.11
lb-1  muc  load balancer  10.0.0.12
api        VIP            10.0.0.10`);
  expect(rows.at(-1)).toEqual(['api', '', 'VIP', '10.0.0.10']);
});

it.each([
  'master1,Master node,B机房\nmaster2,Master node,C机房\nmaster3,Master node,C机房',
  'master1|master|A机房\nmaster2|master|B机房\nmaster3|master|B机房\nworker1|node|A机房',
  'ip\tname\trole\n10.0.0.11\tsrv1\tmaster\n10.0.0.12\tsrv2\tmaster\n10.0.0.13\tsrv3\tmaster',
])('takes no host for a header, and no table for /etc/hosts: %j', async (text) => {
  expect(importOutcome(await openText(text, 'hosts.txt'))).toMatchObject({ masters: 3, marks: [] });
});

it('still takes addresses from a hosts file whose header has only “IP” and “Hostname”', async () => {
  const { masters } = await importFiles({
    'haproxy.cfg': haproxyFile({ servers: ['a tower:6443'] }),
    'hosts.txt': 'IP Hostname\n10.0.0.11 tower\n',
  });
  expect(masters).toEqual([expect.stringContaining('10.0.0.11')]);
});

it('keeps the mark of a shifted cell until all hosts are pasted again', () => {
  const rows = [
    ['cp-1', '10.0.0.11', 'master+etcd', 'R1'],
    ['cp-2', '10.0.0.12', 'master+etcd', 'R2'],
    ['arb-1', '10.0.0.13', 'etcd witness', 'R1'],
  ];
  const listWith = (gap: string): string => rows.map((cells) => cells.join(gap)).join('\n');
  const design = designFromPastedHosts(listWith(' '));
  const marksAfter = (text: string) =>
    pasteHostList(design, text).checks.leftOut?.map(({ kind }) => kind) ?? [];
  expect(marksAfter('name;role;zone\nnode-1;worker;R1')).toContain('guessed-apart');
  expect(marksAfter(`name;ip;role;zone\n${listWith(';')}`)).not.toContain('guessed-apart');
});

it.each([
  ['1', '2', '1'],
  ['K1', 'K2', 'k1'],
])('marks a shifted location that is a number or in lower case: %s %s %s', async (a, b, c) => {
  const text = `cp-1 fd00::11 master ${a}\ncp-2 fd00::12 master ${b}\narb-1 fd00::13 etcd witness ${c}`;
  for (const { leftOut } of await importedAndPasted(text))
    expect(leftOut).toContain('guessed-column #4');
});

it('keeps an empty cell in a Chinese table that is aligned by eye', () => {
  const { rows } = tableOf(`主机名  角色      机房   配置
cp-1    主节点    A机房  8C16G
cp-2    主节点           8C16G
node-1  工作节点  B机房  8C16G`);
  expect(rows.map((cells) => cells[2])).toEqual(['A机房', '', 'B机房']);
});

it('does not use a row that is struck through in Markdown', async () => {
  const listWith = (last: string): string =>
    `| name | ip | role | remark |\n|---|---|---|---|\n| cp-1 | 10.0.0.11 | master | ~~old~~ |\n${last}`;
  for (const last of ['| ~~cp-2~~ | 10.0.0.12 | master | |', '| cp-2 | 10.0.0.12 | ~~master~~ | |'])
    for (const { masters, leftOut } of await importedAndPasted(listWith(last))) {
      expect(masters).toEqual(['cp-1 10.0.0.11']);
      expect(leftOut).toContain('row cp-2');
    }
});

it('names a line with subnets that it does not use', () => {
  const lines = ['VPC 10.40.0.0/16', 'Subnets: 10.40.0.0/20 (a), 10.40.16.0/20 (b)'];
  const list = 'name,ip,role,zone\ncp-1,10.40.0.20,master,a\ncp-2,10.40.16.20,master,b';
  expect(tableOf([...lines, list].join('\n')).looseLines).toEqual([1, 2]);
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
