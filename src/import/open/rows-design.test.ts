import fc from 'fast-check';
import { expect, it } from 'vitest';
import type { ColumnFields } from '../../design/commands/table/column-fields.ts';
import { planTable } from '../../design/commands/table/plan-table.ts';
import { readTable } from '../../design/commands/table/read-table.ts';
import { blankTopology } from '../../design/model/blank-topology.ts';
import { importFiles } from '../../testing/imported.ts';
import { runCommands } from '../../testing/run-commands.ts';
import { designOfRows } from './rows-design.ts';

async function pasted(text: string, chosen?: ColumnFields) {
  const reading = readTable(text);
  if (!reading.ok) throw new Error('no table');
  const { rows } = reading.table;
  const fields = chosen ?? reading.table.fields;
  const plan = planTable(blankTopology(), rows, fields, ['zone', 'role']);
  return designOfRows(rows, fields, plan.rows, runCommands(blankTopology(), plan.command!));
}

it('gives pasted rows the design of an imported file', () => {
  const row = fc.tuple(
    fc.constantFrom('master', 'master + etcd', 'etcd', 'worker', 'load balancer', 'master + lb'),
    fc.constantFrom('zone-a', 'Zone A', 'zone-b'),
  );
  return fc.assert(
    fc.asyncProperty(fc.array(row, { maxLength: 6 }), fc.boolean(), async (rows, hasVip) => {
      const lines = [['master', 'zone-c'], ...rows].map(
        (cells, at) => `Host-${at},10.0.0.2${at},${cells.join()}\n`,
      );
      const text = `name,ip,role,zone\n${lines.join('')}${hasVip ? 'api,10.0.0.10,VIP,\n' : ''}`;
      expect(await pasted(text)).toEqual((await importFiles({ 'hosts.csv': text })).topology);
    }),
    { numRuns: 40 },
  );
});

it('has the ports and interfaces of the rows', async () => {
  const text = 'name,ip,role,port,interface\nm1,10.0.0.1,master,,\nlb1,10.0.0.5,lb,8443,ens3\n';
  const { topology } = await importFiles({ 'hosts.csv': text });
  expect(topology.components[0]).toMatchObject({ kind: 'load-balancer', port: 8443 });
  expect(topology.hosts[0]).toMatchObject({ name: 'lb1', interface: 'ens3' });
  expect(await pasted(text)).toEqual(topology);
});

it('follows the preview: chosen columns, merged cells and wrong rows', async () => {
  const text = 'name,ip,role,where\nm1,10.0.0.1,master,a\nm2,10.0.0.2,,\nm3,10.0.0.3,wizard,b\n';
  const design = await pasted(text, ['name', 'address', 'role', 'zone']);
  expect(design?.hosts.map(({ name, failureDomain }) => [name, failureDomain])).toEqual([
    ['m1', 'zone-1'],
    ['m2', 'zone-1'],
  ]);
});

it('keeps an empty zone, which the reader of files skips', async () => {
  const design = await pasted('name,ip,role\nm1,10.0.0.1,master\nzone-b,,zone\n');
  expect(design?.failureDomains).toMatchObject([{ name: 'zone-b' }]);
});

it.each([
  ['no master', 'name,ip,role\nw1,10.0.0.1,worker\n'],
  ['only names', 'm-1\nm-2\n'],
])('leaves rows with %s to their edits', async (_, text) => {
  expect(await pasted(text)).toBeUndefined();
});
