import { expect, test } from 'vitest';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import { renderMessage } from '../../../design/model/message.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { printMarkdown } from '../../../report/blocks/print-markdown.ts';
import { hostOrderSection } from '../../../report/machines.ts';
import { importedDesign } from '../../../testing/imports/host-files.ts';
import { designFromPastedHosts, parsePastedTable } from '../../../testing/edits/pasted-rows.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { checkDesign } from '../../../verdict/diagnostics/run.ts';
import { readHostTable } from './host-table.ts';
import { parseHostList } from './read-list.ts';

const unclear = `name,address,zone,role,CPU,Memory,CPU usage
api,10.0.0.10,,vip,,,
lb-1,10.0.0.11,a,haproxy,2C,2 GiB,3%
lb-2,10.0.0.12,b,haproxy,2C,1024,4%
cp-1,10.0.0.21,a,master,4 vCPU,8192 MB,20%
cp-2,10.0.0.22,b,master,4,8G,21%
cp-3,10.0.0.23,c,master,2x8,8–16 GB,22%
,,,,30,28,`;

const bothWays = async (text: string): Promise<Topology[]> => [
  designFromPastedHosts(text),
  (await importedDesign([{ file: 'hosts.csv', text }]))!,
];

test('a paste and an import keep the same hosts and sizes', async () => {
  for (const { hosts } of await bothWays(unclear))
    expect(
      hosts.map(({ name, cpus, memoryGiB }) => [name, cpus, memoryGiB].join()).toSorted(),
    ).toEqual(['cp-1,4,8', 'cp-2,4,8', 'cp-3,,', 'lb-1,2,2', 'lb-2,2,']);
});

test('a paste and an import name the same unclear sizes', () => {
  const pasted = parseHostList(parsePastedTable(unclear)).rows.flatMap((row) =>
    row.isUnusable ? [] : (row.sizeNotes ?? []),
  );
  const reading = readHostTable(unclear, 'hosts.csv', {});
  const imported = reading.ok ? reading.notes.map((each) => each.message) : [];
  for (const notes of [pasted, imported])
    expect(
      notes.flatMap(
        (each) =>
          /“(.*)” could not be read as a single size/.exec(renderMessage(each, 'en'))?.[1] ?? [],
      ),
    ).toEqual(['Memory: 1024', 'CPU: 2x8', 'Memory: 8–16 GB']);
});

test.each([
  ['100', '120', [100, 120]],
  ['root/Winter24!', 'Winter24!', [undefined, undefined]],
])('the columns Disk and VLAN with %s and %s give %o', async (disk, vlan, read) => {
  const list = `VM,IP,Role,Disk GB,VLAN\ncp-1,10.0.0.21,master,${disk},${vlan}`;
  for (const design of await bothWays(list)) {
    expect(design.hosts.map((host) => [host.diskGiB, host.vlan])).toEqual([read]);
    expect(JSON.stringify(design.hosts)).not.toContain('Winter');
  }
});

test('masters with one CPU are an error', async () => {
  for (const design of await bothWays('VM,IP,Role,vCPU,RAM (GB)\ncp-1,10.0.0.21,master,1,4'))
    expect(checkDesign(indexTopology(design)).diagnostics).toContainEqual(
      expect.objectContaining({ rule: 'sizing/master-min', severity: 'error' }),
    );
});

test('the printed table of machines stores no suggested size', () => {
  const index = indexTopology(topology().stacked(3).loadBalancers(2).build());
  const { hosts } = designFromPastedHosts(printMarkdown(hostOrderSection(index, 'en'), 'en'));
  expect(hosts.map(({ cpus, memoryGiB }) => cpus ?? memoryGiB)).toEqual(Array(5).fill(undefined));
});
