import fc from 'fast-check';
import { expect, it } from 'vitest';
import { nextSketchStep } from '../../design/commands/layers/sketch-steps.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { blankTopology } from '../../design/model/blank-topology.ts';
import {
  hostsAsLines,
  listedDesign,
  pasteRows,
  planRows,
  tableOf,
} from '../../testing/pasted-rows.ts';
import { runCommands } from '../../testing/run-commands.ts';
import { markUnusedParts, withRoleColumn } from './pasted-list.ts';

const empty = blankTopology();

it('uses a column of sites, or is incomplete until the user gives it a meaning', () => {
  const sites = fc.array(fc.constantFrom('Leeds', 'York', 'Hull'), { minLength: 3, maxLength: 3 });
  fc.assert(
    fc.property(fc.constantFrom('location', 'Room', 'Standort', 'Where'), sites, (head, all) => {
      const masters = all.map((site, at) => `m${at},master,${site}\n`).join('');
      const text = `host,role,${head}\n${masters}w1,worker,Leeds\nw2,worker,York`;
      const [table, pasted] = [tableOf(text), pasteRows(empty, text)];
      const design = runCommands(pasted, ...markUnusedParts(pasted, table, table.fields));
      const isKnown = ['location', 'Room'].includes(head);
      expect(design.failureDomains.length > 0).toBe(isKnown);
      expect(design.checks.leftOut ?? []).toMatchObject(isKnown ? [] : [{ about: head }]);
      const again = markUnusedParts(design, table, ['name', 'role', 'zone']);
      expect(runCommands(design, ...again).checks.leftOut ?? []).toEqual([]);
    }),
    { numRuns: 40 },
  );
});

it.each([
  ['name,room,site\nm1,a,b', ['name', null, 'zone']],
  ['name,room,city\nm1,a,York\nm2,b,York', ['name', null, 'zone']],
  ['name,location\nm1,R1-U12\nm2,R1-U14', ['name', null]],
  ['10.0.0.1 cp1.a.example cp1\n10.0.0.2 cp2.a.example cp2', ['address', 'name', null]],
])('takes no small place or alias for a zone in %j', (text, fields) => {
  expect(tableOf(text).fields).toEqual(fields);
});

it('takes roles from names', async () => {
  const design = await listedDesign('10.5.0.10 k8s-api-vip\n10.5.0.11 mgmt-cp-01\n10.5.0.12 nas');
  expect(design.endpoints).toMatchObject([{ address: '10.5.0.10' }]);
  expect(hostsAsLines(design)).toEqual([expect.stringContaining('control-plane'), 'nas 10.5.0.12']);
});

it('keeps drawn roles, and makes no workers without masters', () => {
  const table = tableOf('10.0.0.1 node1\n10.0.0.2 node2');
  expect(withRoleColumn(table, empty)).toBe(table);
  expect(withRoleColumn(table, pasteRows(empty, 'name,role\nnode1,master'))).toBe(table);
});

it('offers hosts without a role as masters, across the zones', () => {
  const design = pasteRows(empty, 'name,zone\nash,a\nelm,a\nfir,b\noak,c');
  const { command } = nextSketchStep(indexTopology(design))!.choices[0]!;
  const lines = hostsAsLines(runCommands(design, command));
  expect(lines.map((line) => line.includes('control-plane'))).toEqual([true, false, true, true]);
});

it.each([' ', '  '])('keeps a list of roles between %j in one cell', (gap) => {
  const row = ['store-edge-01', '10.9.0.5', 'control-plane,etcd,worker', 'Leeds'];
  expect(tableOf(row.join(gap)).rows).toEqual([row]);
});

it.each(['infra', 'storage'])('reads the role %s as a worker', (role) => {
  expect(hostsAsLines(pasteRows(empty, `name,role\na,${role}`))).toEqual(['a worker']);
});

it('is incomplete until a host with an empty role cell has a role', () => {
  let design = empty;
  const marks = ['', '', 'master', ''].map((role) => {
    const text = `name,role\nbert,${role}\nanna,master`;
    const table = tableOf(text);
    const mark = markUnusedParts(design, table, table.fields, planRows(design, text).rows);
    design = runCommands(
      design,
      ...planRows(design, text).rows.flatMap((row) => row.commands),
      ...mark,
    );
    return design.checks.leftOut?.map(({ about }) => about) ?? [];
  });
  expect(marks).toEqual([['bert'], ['bert'], [], []]);
});
