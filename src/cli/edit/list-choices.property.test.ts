import { writeFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { emptyTopology, type Topology } from '../../design/model/topology.ts';
import { isUnknown } from '../../design/model/provenance/unknown-facts.ts';
import { countCases } from '../../testing/generators/count-cases.ts';
import { hostsAsLines, designFromPastedHosts } from '../../testing/edits/pasted-rows.ts';
import type { CliEnvironment } from '../command.ts';
import { runCli, workInEmptyFolder } from '../testing/run-here.ts';
import { changeDesignInFile } from './edit-file.ts';
import { messageRenderer } from './voice.ts';
import { judge } from '../../verdict/judge/judge.ts';

workInEmptyFolder();

async function designFromHostList(text: string, ...apply: string[]): Promise<Topology> {
  writeFileSync('clipboard', text);
  const [changes, voice] = [{ from: 'clipboard', apply }, messageRenderer('en')];
  return (await changeDesignInFile('new.json', changes, {} as CliEnvironment, voice)).topology;
}

const verdictColourOf = (design: Topology) => judge(indexTopology(design)).colour;

/**
 * A CSV host list with kube-vip and an extra column `head`, with one master for each of `cells`.
 */
const hostCsvWithColumn = (head: string, cells: readonly string[]): string =>
  `name,ip,role,${head}\n${cells.map((cell, at) => `s${at},10.0.0.1${at},master+etcd,${cell}\n`).join('')}api,10.0.0.9,kube-vip,\n`;

it('gives the page and the command line the same design for the same list and choices', () => {
  const row = fc.tuple(
    fc.constantFrom('srv-', 'cp-', 'Node-'),
    fc.constantFrom('master', 'primary master', 'worker', 'lb', '', 'gizmo', 'kube-vip', 'zone'),
    fc.constantFrom('pve1', 'pve2', ''),
  );
  const meaning = fc.constantFrom(undefined, null, 'zone', 'hypervisor');
  return fc.assert(
    fc.property(
      fc.array(row, { maxLength: 5 }),
      meaning,
      fc.boolean(),
      async (rows, field, mergedRoles) => {
        const lines = rows.map(
          ([name, ...cells], at) => `${name}${at},10.0.0.2${at},${cells.join()}\n`,
        );
        const text = `name,ip,role,Wo\nfirst,10.0.0.1,master,pve1\n${lines.join('')}`;
        const columns = field === undefined ? {} : { 3: field };
        const listed = designFromPastedHosts(text, emptyTopology('new'), {
          columns,
          mergedRoles,
          confirmed: true,
        });
        const ids = [
          ...(field === undefined ? [] : [`list:Wo=${field ?? 'unused'}`]),
          ...(mergedRoles ? [] : ['list:unmerged-roles']),
        ];
        expect(await designFromHostList(text, 'confirm', ...ids)).toEqual(listed);
      },
    ),
    { numRuns: 15 },
  );
});

it('is never green if an unused column would make it red, and one answer gives that design', () => {
  const cells = fc
    .constantFrom(['nuc1', 'nuc2', 'nuc3'], ['3', '12', '14'], ['Köln', 'Bonn', 'Ulm'])
    .chain((values) => fc.array(fc.constantFrom(...values), { minLength: 3, maxLength: 5 }))
    .filter((all) => new Set(all).size > 1 || all[0]!.startsWith('nuc'));
  const reached = countCases();
  return fc.assert(
    fc.property(fc.constantFrom('Node', 'Wo', '所属'), cells, async (head, all) => {
      const truth = await designFromHostList(hostCsvWithColumn('Hypervisor', all));
      fc.pre(verdictColourOf(truth) === 'red');
      const open = await designFromHostList(hostCsvWithColumn(head, all));
      expect(verdictColourOf(open)).toBe('amber');
      expect(
        hostsAsLines(
          await designFromHostList(hostCsvWithColumn(head, all), `list:${head}=hypervisor`),
        ),
      ).toEqual(hostsAsLines(truth));
      expect(
        verdictColourOf(
          await designFromHostList(hostCsvWithColumn(head, all), `list:${head}=unused`),
        ),
      ).toBe('green');
      reached(all);
    }),
    { numRuns: 5 },
  );
});

it.each([
  ['Speicher', '8 GB', '8 GB', '16 GB'],
  ['Team', 'Platform', 'Platform', 'Platform'],
  ['Serial', 'CZ1234', '', ''],
  ['Notes', 'master', '', ''],
  ['Password', 'correct horse', '', ''],
  ['Password', 'hunter2', 'hunter2', 'hunter2'],
])('neither asks about the column %s nor stores it', async (head, ...cells) => {
  const design = await designFromHostList(hostCsvWithColumn(head, cells));
  expect(verdictColourOf(design)).toBe('green');
  expect(JSON.stringify(design)).not.toContain(head);
});

it('removes the hosts that are switched off by one answer', async () => {
  const [state, id] = ['poweredOff', 'host-state:host-4:remove'];
  const text = hostCsvWithColumn('State', ['on', 'on', 'on', state, state]);
  expect(verdictColourOf(await designFromHostList(text))).not.toBe('green');
  expect((await designFromHostList(text, id)).hosts.map(({ name }) => name)).toEqual([
    's0',
    's1',
    's2',
  ]);
});

it('fills merged cells as the dialog does', async () => {
  const text = hostCsvWithColumn('zone,rack', ['a,r1', ',', ',r2', 'b,r1', ',']);
  const listed = designFromPastedHosts(text, undefined, { mergedPlaces: true });
  expect(hostsAsLines(await designFromHostList(text, 'merged-cells:yes'))).toEqual(
    hostsAsLines(listed),
  );
});

it('says what a list needs, and which roles it guessed', async () => {
  writeFileSync('notes.txt', 'ash at 10.0.0.1, and\nelm behind it\n');
  expect((await runCli('edit a.json --start notes.txt')).err).toMatch(
    /A host list needs.*list:COLUMN/s,
  );
  writeFileSync('names.csv', 'name,ip\ncp-1,10.0.0.1\n');
  expect((await runCli('import names.csv -o b.json')).out).toContain('inferred from the hostnames');
  expect((await runCli('edit c.json --start names.csv --apply list:9=zone')).status).toBe(2);
});

it('takes the answer to each question of the verdict', async () => {
  const rows = [1, 2, 3].map((n) => `m${n},10.0.0.${n},master+etcd,z${n}\n`).join('');
  const text = `name,ip,role,zone\n${rows}`;
  const ids = ['load-balancers:yes', 'location:host-4:separate', 'network:yes'];
  expect(verdictColourOf(await designFromHostList(text, ...ids))).toBe('green');
});

it('asks about a state that is only filled in for the exception', async () => {
  const text = hostCsvWithColumn('Status', ['', '', 'Planned']);
  expect(verdictColourOf(await designFromHostList(text))).toBe('amber');
});

it('asks once about any remark that singles out a master', () =>
  fc.assert(
    fc.property(
      fc.constantFrom('mainboard dead', 'defekt', 'gesto\u0308rt', '主板故障', 'RMA 4711'),
      fc.nat(2),
      async (remark, at) => {
        const workers = 'w1,10.0.0.21,worker,gpu\nw2,10.0.0.22,worker,gpu\n';
        const text = hostCsvWithColumn('Notes', ['', '', ''].with(at, remark)) + workers;
        expect(verdictColourOf(await designFromHostList(text))).toBe('amber');
        expect(verdictColourOf(await designFromHostList(text, 'confirm'))).toBe('green');
      },
    ),
    { numRuns: 10 },
  ));

it('stores no remark that speaks of a password', async () => {
  const design = await designFromHostList(hostCsvWithColumn('Notes', ['root pw hunter2', '', '']));
  expect(JSON.stringify(design)).not.toContain('hunter2');
});

it.each(['ds01', 'synology'])('reads a column with %s as shared storage', async (name) => {
  const text = hostCsvWithColumn(
    'Hypervisor,Datastore',
    [1, 2, 3].map((n) => `esx${n},${name}`),
  );
  expect(verdictColourOf(await designFromHostList(text))).toBe('amber');
  expect(verdictColourOf(await designFromHostList(text, `storage:storage-${name}:no`))).toBe('red');
});

const mastersCsv = (count: number): string =>
  `name,ip,role\n${Array.from({ length: count }, (_, at) => `m${at},10.0.0.1${at},master\n`).join('')}`;

it.each([2, 3])('gives an answer the same name with %i masters', async (count) => {
  const design = await designFromHostList(mastersCsv(count), 'etcd-placement:masters');
  expect(design.etcdClusters[0]?.placement).toBe('stacked');
});

it('reads a VIP beside a table as it reads its row', () =>
  fc.assert(
    fc.property(
      fc.constantFrom('API VIP: 10.0.0.9', '- **VIP:** `10.0.0.9:6443`', '虚拟IP：10.0.0.9'),
      fc.constantFrom(',', '\t', '|'),
      fc.boolean(),
      async (line, gap, isAbove) => {
        const table = mastersCsv(3).replaceAll(',', gap).replace('|role\n', '|role\n--|--|--\n');
        expect(
          await designFromHostList(isAbove ? `${line}\n\n${table}` : `${table}\n${line}\n`),
        ).toEqual(await designFromHostList(`${mastersCsv(3)}VIP,10.0.0.9,VIP\n`));
      },
    ),
    { numRuns: 10 },
  ));

it('makes kube-vip of a VIP without load balancers by one answer', async () => {
  const ids = ['invented:external-lb-1:kube-vip', 'etcd-placement:masters'];
  const design = await designFromHostList(`${mastersCsv(3)}api,10.0.0.9,vip\n`, ...ids);
  expect(design.endpoints).toMatchObject([{ kind: 'kube-vip', address: '10.0.0.9' }]);
  expect(verdictColourOf(design)).toBe('green');
});

it.each(['}', ', fe80::1}', ', fe80::1...}', ', 10.9.0.1...'])(
  'reads the addresses of PowerShell that end with %s',
  async (end) => {
    const rows = [1, 2].map((n) => `cp-${n} Running {10.0.0.${n}${end}\n`).join('');
    const { hosts } = await designFromHostList(
      `Name State   IPAddresses\n---- -----   -----------\n${rows}`,
    );
    expect(hosts.map(({ addresses }) => addresses)).toEqual([['10.0.0.1'], ['10.0.0.2']]);
  },
);

it.each(['import a.csv -o d.json', 'edit e.json --start a.csv'])(
  '%s names a host without a role',
  async (line) => {
    writeFileSync('a.csv', 'name,ip\ncp-1,10.0.0.1\nbox-1,10.0.0.2\n');
    expect((await runCli(line)).out).toContain('box-1 has no role');
  },
);

it('warns of no priority after the load balancers of a list get a VIP', async () => {
  writeFileSync('a.csv', `${mastersCsv(3)}lb1,10.0.0.5,lb\nlb2,10.0.0.6,lb\n`);
  await runCli('import a.csv -o a.json');
  const { status, out } = await runCli('edit a.json --apply load-balancers:yes');
  expect([status, out.includes('priority')]).toEqual([0, false]);
});

it.each([
  ['talos', false],
  ['k3s', false],
  ['kubespray', true],
] as const)('with %s, asks where etcd runs: %s', async (installer, asks) => {
  writeFileSync('a.csv', mastersCsv(3));
  const { out } = await runCli(
    `edit ${installer}.json --start a.csv --set cluster.installer=${installer}`,
  );
  expect(out).toContain('could not be checked');
  expect(/where etcd runs|Where does etcd run/.test(out)).toBe(asks);
  const empty = emptyTopology('new');
  const pasted = designFromPastedHosts(mastersCsv(3), {
    ...empty,
    cluster: { ...empty.cluster, installer },
  });
  expect(isUnknown(pasted, 'etcd-placement')).toBe(asks);
});

it.each([
  'Name\u00A0\u00A0State\u00A0\u00A0\u00A0IP\n----  -----   --\ncp-1  Running 10.0.0.1\ncp-2  Running 10.0.0.2\n',
  '| Name | Networks |\n| cp-1 | private=10.0.0.1 |\n| cp-2 | private=10.0.0.2 |\n',
  'Masters:\n  * cp-1 (10.0.0.1)\n  * cp-2 (10.0.0.2)\nkube-vip: 10.0.0.9\n',
])('reads the hosts of %j as those of a CSV file', async (text) => {
  const plain = await designFromHostList('name,ip\ncp-1,10.0.0.1\ncp-2,10.0.0.2\n');
  expect((await designFromHostList(text)).hosts).toEqual(plain.hosts);
});

it.each(['VM', 'Name'])('reads “Host” beside “%s” as the hypervisor', async (head) => {
  for (const last of ['esx1', 'esx3']) {
    const rows = `cp01,on,esx1\ncp02,on,esx2\ncp03,on,${last}\n`;
    expect(await designFromHostList(`${head},Powerstate,Host\n${rows}`)).toEqual(
      await designFromHostList(`Name,Powerstate,Hypervisor\n${rows}`),
    );
  }
});

it('takes no DNS name of a host for its hypervisor', async () => {
  const design = await designFromHostList(
    hostCsvWithColumn('Host', ['s0.corp.test', 's1.corp.test', 's2.corp.test']),
  );
  expect(design.failureDomains).toEqual([]);
});

it('has an answer for a single load balancer', async () => {
  const answered = (key: string) => designFromHostList(mastersCsv(3), `load-balancers:${key}`);
  const single = await answered('one');
  expect([verdictColourOf(single), isUnknown(single, 'load-balancers')]).toEqual(['red', false]);
  expect([indexTopology(single).loadBalancers.length, single.endpoints]).toEqual([1, []]);
});

it('takes no local disk for shared storage', async () => {
  const text = hostCsvWithColumn('Datastore', [
    'nas.local',
    'nas.local',
    'local',
    'local-lvm',
    'local-esx01',
  ]);
  const { hosts } = await designFromHostList(text);
  expect(hosts.flatMap(({ storage }) => storage ?? [])).toEqual([
    'storage-naslocal',
    'storage-naslocal',
    'storage-localesx01',
  ]);
});

it('asks about an unknown column with merged cells, and then reads it like a known one', async () => {
  const [open, known] = ['Standort', 'Zone'].map((head) =>
    hostCsvWithColumn(head, ['RZ1', '', 'RZ2']),
  );
  expect(verdictColourOf(await designFromHostList(open!))).toBe('amber');
  for (const id of ['merged-cells:yes', 'merged-cells:no'])
    expect(hostsAsLines(await designFromHostList(open!, 'list:Standort=zone', id))).toEqual(
      hostsAsLines(await designFromHostList(known!, id)),
    );
});

it('reads aligned columns with empty cells as it reads a CSV file', async () => {
  const text = 'NAME,SPOT,IP,NAT,ZONE\ncp-1,,10.0.0.1,,a\nworker-1,true,10.0.0.2,,b\n';
  const aligned = text.replace(/([\w.-]{0,9}),/g, (_, cell: string) => cell.padEnd(11));
  expect(await designFromHostList(aligned)).toEqual(await designFromHostList(text));
});

it('lists the open questions first, and takes an ID with its printed quotes', async () => {
  writeFileSync('a.csv', mastersCsv(3));
  await runCli('edit open.json --start a.csv');
  const [first = ''] = (await runCli('edit open.json --list offers')).out.split('\n');
  expect(first).toContain('?');
  expect((await runCli(`edit open.json --apply ${/“[^“”]+”/.exec(first)?.[0]}`)).status).toBe(0);
});
