import { writeFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { domainsOfKind } from '../../design/graph/domains.ts';
import { domainOfKind, indexTopology } from '../../design/graph/topology-index.ts';
import type { Topology } from '../../design/model/topology.ts';
import { parseHostList } from '../../import/configs/tools/read-list.ts';
import { planListPaste } from '../../import/open/pasted-list.ts';
import { designFromPastedHosts, parsePastedTable } from '../../testing/edits/pasted-rows.ts';
import { judge } from '../../verdict/judge/judge.ts';
import { describeSurvival } from '../../verdict/statement/describe-survival.ts';
import type { CliEnvironment } from '../command.ts';
import { workInEmptyFolder } from '../testing/run-here.ts';
import { changeDesignInFile } from './edit-file.ts';
import { messageRenderer } from './voice.ts';

workInEmptyFolder();

/** A list with one master for each of `cells`, which belong to the columns `heads`. */
const listOf = (heads: string, ...cells: string[]): string =>
  `name,ip,role,${heads}\n${cells.map((cell, at) => `m${at},10.0.0.1${at},master+etcd,${cell}\n`).join('')}api,10.0.0.9,kube-vip,${heads.replace(/[^,]/g, '')}\n`;

async function designOf(text: string, ...apply: string[]): Promise<Topology> {
  writeFileSync('hosts.csv', text);
  const [changes, voice] = [{ from: 'hosts.csv', apply }, messageRenderer('en')];
  return (await changeDesignInFile('new.json', changes, {} as CliEnvironment, voice)).topology;
}

const colourOf = (design: Topology) => judge(indexTopology(design)).colour;
const namesOf = (design: Topology, ids: readonly (string | undefined)[]) =>
  ids.map((id) => design.failureDomains.find((each) => each.id === id)?.name);
const fatalNames = (design: Topology) =>
  namesOf(design, describeSurvival(indexTopology(design)).fatal);
const storageOf = (design: Topology) =>
  namesOf(
    design,
    design.hosts.map(({ storage }) => storage),
  );

it('makes one array of each datastore, in a file and in a paste', async () => {
  const text = listOf(
    'Zone,Datastore',
    'a,san-a',
    'b,san-b',
    'a,SAN A',
    'b,[san-b] m3/m3.vmx',
    'c,local',
  );
  for (const design of [await designOf(text), designFromPastedHosts(text)]) {
    expect(storageOf(design)).toEqual(['san-a', 'san-b', 'san-a', 'san-b', undefined]);
    expect(domainsOfKind(indexTopology(design), 'storage')).toHaveLength(2);
  }
});

it('asks whether empty cells below a storage mean local disks', async () => {
  const text = listOf('Datastore', 'san', '', '');
  expect(colourOf(await designOf(text))).toBe('amber');
  expect(colourOf(await designOf(text, 'shared-cell:storage:yes'))).toBe('green');
  expect(storageOf(await designOf(text, 'shared-cell:storage:no'))).toEqual(['san', 'san', 'san']);
});

it.each([
  ['around racks', listOf('Rack,Power', 'r1,A', 'r2,A', 'r3,B')],
  ['around hypervisors', listOf('Hypervisor,Switch', 'esx1,A', 'esx2,A', 'esx3,B')],
  ['with an empty cell', listOf('Power', 'A', 'A', '')],
])('fails with a power domain or switch %s', async (_, text) => {
  expect(fatalNames(await designOf(text))).toEqual(['A']);
});

it('reads a column of an unknown name as power domains', async () => {
  const text = listOf('Rack,Strom', 'r1,A1', 'r2,A1', 'r3,B1');
  expect(fatalNames(await designOf(text, 'list:Strom=power'))).toEqual(['A1']);
});

it.each([
  ['two feeds', ['A+B', 'A+B', 'A+B']],
  ['power states', ['on', 'on', 'on']],
])('makes no power domain of %s', async (_, cells) => {
  expect((await designOf(listOf('Power', ...cells))).failureDomains).toEqual([]);
});

it('is not green while power domains cross racks, and offers to count them instead', async () => {
  const text = listOf('Rack,Power', 'r1,A', 'r2,A', 'r2,B', 'r3,A', 'r3,B');
  expect(colourOf(await designOf(text))).toBe('amber');
  expect(fatalNames(await designOf(text, 'shared-cell:power:instead-of-rack'))).toEqual(['A']);
});

it('puts each host into the power domain of its cell, or is not green', async () => {
  const row = fc.tuple(
    fc.constantFrom('z1', 'z1', 'z2'),
    fc.constantFrom('r1', 'r2', 'r3'),
    fc.constantFrom('A', 'B', 'C', ''),
  );
  const outcomes = new Set<boolean>();
  await fc.assert(
    fc.property(fc.array(row, { minLength: 3, maxLength: 5 }), (rows) => {
      const design = designFromPastedHosts(
        listOf('Zone,Rack,Power', ...rows.map((each) => each.join())),
      );
      const index = indexTopology(design);
      const isHeld = design.hosts.every(
        (host, at) => (domainOfKind(index, host, 'power')?.name ?? '') === rows[at]?.[2],
      );
      const isAsked = design.checks.unknown?.some(({ fact }) => fact === 'shared-cell') === true;
      outcomes.add(isHeld);
      expect([isAsked, isAsked && colourOf(design) === 'green']).toEqual([!isHeld, false]);
      expect(design.hosts.map((host) => domainOfKind(index, host, 'rack')?.name)).toEqual(
        rows.map(([, rack]) => rack),
      );
    }),
    { numRuns: 40 },
  );
  expect(outcomes.size).toBe(2);
});

it.each([
  ['array-a-lun1', 'array-a-lun2', true],
  ['ds01', 'DS02', true],
  ['san-a-lun1', 'san-b-lun1', false],
  ['array1', 'array2', false],
])('asks whether %s and %s are one array: %s', (one, two, isAsked) => {
  const { checks } = designFromPastedHosts(listOf('Datastore', one, two, 'local'));
  expect(checks.leftOut?.some(({ kind }) => kind === 'guessed-arrays') ?? false).toBe(isAsked);
});

it('asks about the line of a third site beside two rooms with arrays, also without workers', () => {
  const text = listOf('Zone,Datastore', 'Room A,san-a', 'Room B,san-b', 'Office,local');
  const { facts } = judge(indexTopology(designFromPastedHosts(text)));
  expect(facts.map(({ fact }) => fact)).toContain('line');
});

it('shows a row as changed if only its storage differs', () => {
  const design = designFromPastedHosts(listOf('Datastore', 'san-a', 'san-b', 'local'));
  const table = parsePastedTable(listOf('Datastore', 'san-a', 'san-a', 'local'));
  const { rows } = planListPaste(design, [parseHostList(table, {}, design)], false);
  expect(rows.map(({ change }) => change)).toEqual(['same', 'change', 'same', 'same']);
});
