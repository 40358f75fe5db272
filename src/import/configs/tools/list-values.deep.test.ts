/** A list is green only if its values, and not just its headers, have a known form. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import { renderMessage } from '../../../design/model/message.ts';
import { skippedInputLines } from '../../../design/model/provenance/left-out.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { designFromPastedHosts } from '../../../testing/edits/pasted-rows.ts';
import { runCommands } from '../../../testing/edits/run-commands.ts';
import { importedDesign } from '../../../testing/imports/host-files.ts';
import { answerFirstQuestion } from '../../../testing/verdict/open-verdict.ts';
import { judge } from '../../../verdict/judge/judge.ts';
import { readHostTable } from './host-table.ts';

const rows = [
  ['cp-1', '10.44.7.21', 'master, etcd'],
  ['cp-2', '10.44.7.22', 'master, etcd'],
  ['cp-3', '10.44.7.23', 'master, etcd'],
  ['lb-1', '10.44.7.11', 'HAProxy + keepalived'],
  ['lb-2', '10.44.7.12', 'HAProxy + keepalived'],
  ['api-vip', '10.44.7.10', 'VIP'],
];
const markdown = ([head = [], ...body]: readonly (readonly string[])[]): string =>
  [head, head.map(() => '---'), ...body].map((row) => `| ${row.join(' | ')} |\n`).join('');
const sound = markdown([['Hostname', 'IP', 'Role'], ...rows]);
const withColumn = (head: string, ...cells: string[]): string =>
  markdown([['Hostname', 'IP', 'Role', head], ...rows.map((row, at) => [...row, cells[at] ?? ''])]);
const withStorage = (...cells: string[]): string =>
  withColumn('Datastore', ...cells, 'local', 'local');

const colourOf = (design: Topology): string | undefined => judge(indexTopology(design)).colour;
const pointsOf = ({ checks }: Topology): string =>
  skippedInputLines(checks.leftOut)
    .map(({ note }) => renderMessage(note, 'en'))
    .join('\n');

const clean = {
  'plain rows': sound,
  'a disk in G': withColumn('Disk (G)', '100', '100', '100', '100', '100'),
  'rows for the CIDRs': `${sound}| Pod CIDR | 10.210.0.0/16 | |\n| Service CIDR | 10.211.0.0/16 | |\n`,
  'an unnumbered first master': sound
    .replace('cp-1', 'k8s-master')
    .replaceAll('cp-', 'k8s-master0'),
  'a BMC for each host': withColumn('iDRAC IP', ...[1, 2, 3, 4, 5].map((n) => `10.44.9.${n}`)),
  'one VLAN': withColumn('VLAN', '110', '110', '110', '110', '110'),
};

const doubtful: Record<string, readonly [text: string, point: RegExp]> = {
  'two datastores': [
    withStorage('unity', 'nimble', 'pure, unity'),
    /cp-3 \(read as “pure, unity”\)/,
  ],
  'an ISO datastore': [withStorage('unity, iso', 'nimble, iso', 'unity, logs'), /several names/],
  'Proxmox volumes': [
    withStorage('unity:vm-101-disk-0', 'nimble:vm-102-disk-0', 'unity:vm-103-disk-0'),
    /cp-1 \(read as “unity”\), cp-2 \(read as “nimble”\), cp-3 \(read as “unity”\)/,
  ],
  'two VMDK paths': [
    withStorage('unity', 'nimble', '[pure] a/a.vmdk, [unity] a/b.vmdk'),
    /cp-3 \(read as “pure”\)/,
  ],
  'one array in two spellings': [
    withStorage('unity', 'nimble', 'unity.corp.net'),
    /separate storage arrays/,
  ],
  'a choice of racks': [
    withColumn('Rack', 'alpha', 'beta', 'gamma or alpha', 'alpha', 'beta'),
    /cp-3 \(read as “gamma or alpha”\)/,
  ],
  'a shared BMC': [
    withColumn('iDRAC IP', '10.44.9.5', '10.44.9.5', '10.44.9.6'),
    /^cp-1, cp-2 share a BMC/,
  ],
  'a shared serial number': [
    withColumn('Serial', 'CZ1001', 'CZ1002', 'cz1001'),
    /^cp-1, cp-3 share a BMC/,
  ],
  'a remark in a harmless column': [
    withColumn('Model', 'VM on atlas', 'VM on atlas'),
    /column Model/,
  ],
  'a remark in the title': [`# Single Proxmox server lab\n\n${sound}`, /Line 1/],
  'a guessed role': [
    sound.replace('23 | master, etcd', '23 | etcd backup target'),
    /cp-3 \(read as “etcd”\)/,
  ],
  'masters that are called nodes': [
    sound.replaceAll('master, etcd', 'K3s Node'),
    /cp-1 \(read as “worker”\)/,
  ],
  'a slash as a role': [
    sound.replace('10 | VIP', '10 | /').replace('api-vip', 'front'),
    /does not give a role for front/,
  ],
};

describe.each([
  ['a paste', async (text: string) => designFromPastedHosts(text)],
  ['an import', async (text: string) => (await importedDesign([{ file: 'hosts.md', text }]))!],
])('%s', (_, read) => {
  it.each(Object.entries(clean))('is green with %s', async (_name, text) => {
    const design = await read(text);
    expect([pointsOf(design), colourOf(design)]).toEqual(['', 'green']);
  });

  it.each(Object.entries(doubtful))('asks about %s', async (_name, [text, point]) => {
    const design = await read(text);
    expect(pointsOf(design)).toMatch(point);
    expect(colourOf(design)).not.toBe('green');
    expect(JSON.stringify(design)).not.toMatch(/atlas|Proxmox|backup target|vmdk/);
  });

  it('takes the CIDRs from their rows', async () => {
    const { cluster } = await read(clean['rows for the CIDRs']);
    expect([cluster.podSubnets, cluster.serviceSubnets]).toEqual([
      ['10.210.0.0/16'],
      ['10.211.0.0/16'],
    ]);
  });
});

it.each([
  [doubtful['a guessed role']![0], 'cp-3: “etcd backup target” was read as “etcd”.'],
  [doubtful['a remark in a harmless column']![0], 'Model: “VM on atlas” was not used.'],
  [
    markdown([
      ['Role', 'IP', ''],
      ...rows.slice(0, 3).map((row) => row.with(2, '')),
      ['/', '10.44.7.10', 'VIP'],
    ]),
    '“VIP” was not used.',
  ],
])('quotes the text during the import', (text, quote) => {
  const reading = readHostTable(text, 'hosts.md', {});
  const notes = reading.ok ? reading.notes.filter(({ isAlwaysShown }) => isAlwaysShown) : [];
  expect(notes.map(({ message }) => renderMessage(message, 'en')).join()).toContain(quote);
});

it('is never green if two masters name one array, whatever else their cells say', async () => {
  const other = fc.constantFrom('iso', 'pure', 'logs-2');
  const gap = fc.constantFrom(', ', ' / ', '+', ' and ', ' or ', '; ', ':', '.', '-', ' ');
  const cell = fc.oneof(
    fc.constantFrom('Unity', 'UNITY', '[unity] cp/cp.vmdk', 'unity (gold)', 'unity01'),
    fc.tuple(other, gap).map(([name, between]) => `unity${between}${name}`),
    fc
      .tuple(other, fc.constantFrom(', ', ' / ', '+', ' and ', ' ', '-'))
      .map(([name, between]) => `${name}${between}unity`),
  );
  await fc.assert(
    fc.property(cell, (text) => {
      expect(colourOf(designFromPastedHosts(withStorage('unity', 'nimble', text)))).not.toBe(
        'green',
      );
    }),
    { numRuns: 40 },
  );
});

describe('VIP holders on different VLANs', () => {
  const withVlan = (design: Topology, name: string, vlan: number): Topology => {
    const { id } = design.hosts.find((host) => host.name === name)!;
    return runCommands(design, {
      type: 'update-element',
      collection: 'hosts',
      id,
      patch: { vlan },
    });
  };
  const listed = designFromPastedHosts(withColumn('VLAN', '110', '110', '110', '110', '120'));

  it('raise a question, whether listed or typed', () => {
    for (const design of [
      listed,
      withVlan(designFromPastedHosts(clean['one VLAN']), 'lb-2', 120),
    ]) {
      expect(colourOf(design)).not.toBe('green');
      expect(judge(indexTopology(design)).facts).toMatchObject([{ fact: 'subnet' }]);
    }
  });

  it('are red if the VLANs are separate, and green only for the IDs that are bridged', () => {
    expect(colourOf(answerFirstQuestion(listed, 'Separate VLANs').after)).toBe('red');
    const bridged = answerFirstQuestion(listed, 'The VLANs are bridged').after;
    expect(colourOf(bridged)).toBe('green');
    expect(colourOf(withVlan(bridged, 'lb-2', 130))).not.toBe('green');
  });
});

it('does not take a heading in Confluence’s markup for a zone', () => {
  const table = (some: readonly string[][]): string =>
    `||Name||IP||Role||\n${some.map((row) => `|${row.join('|')}|\n`).join('')}`;
  const text = `h2. Masters\n${table(rows.slice(0, 3))}\nh2. Load balancers\n${table(rows.slice(3))}`;
  const { hosts, failureDomains } = designFromPastedHosts(text);
  expect([hosts.length, failureDomains]).toEqual([5, []]);
});
