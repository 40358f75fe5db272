import { expect, it } from 'vitest';
import { DesignDraft } from '../../design/commands/draft.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { blankTopology } from '../../design/model/blank-topology.ts';
import { renderMessage } from '../../design/model/message.ts';
import { limits } from '../../design/model/topology.ts';
import {
  planHostImport,
  hostsAsLines,
  parsePastedTable,
  applyHostRows,
  designFromPastedHosts,
} from '../../testing/edits/pasted-rows.ts';
import { placeHostsByCells } from '../../verdict/unknown/cell-locations.ts';

const empty = blankTopology();

it.each([
  ['Enter a name', ',master,10.0.0.1,'],
  ['is a comment', '#a1,master,10.0.0.1,'],
  ['too long', `${'a'.repeat(limits.name + 1)},master,,`],
  ['not a role', 'a1,wizard,,'],
  ['separate row', 'a1,zone+master,,'],
  ['not an IP address', 'a1,master,10.0.0.300,'],
  ['only one address', 'api,vip,10.0.0.1 10.0.1.1,'],
  ['not a port', 'a1,lb,,70000'],
  ['already lists', 'b1,worker,,'],
])('refuses a row only with “%s”', (reason, row) => {
  const { rows, after } = planHostImport(empty, `name,role,ip,port\nb1,worker,,\n${row}`);
  expect(rows[1]!.problems.map((each) => renderMessage(each.message, 'en'))).toEqual([
    expect.stringContaining(reason),
  ]);
  expect(hostsAsLines(after)).toEqual(['b1 worker']);
});

/** A page with one table of masters for each heading. */
const masterTables = (...tables: (readonly [heading: string, names: string])[]): string =>
  tables
    .map(([heading, names]) =>
      [
        heading,
        '|name|role|',
        '|--|--|',
        ...names.split(' ').map((name) => `|${name}|master|`),
      ].join('\n'),
    )
    .join('\n\n');

it.each([
  ['No rows', 'name,role'],
  ['a pod list', 'NAME READY STATUS RESTARTS\netcd-1 1/1 Running 0'],
  ['looks like prose', 'Paris: 2 masters'],
  ['several tables', masterTables(['# Oslo', 'a1 a2 a3'], ['# Bergen', 'b1'])],
  ['several tables', masterTables(['# Oslo', 'a1'], ['# Bergen', 'b1'])],
  ['several tables', masterTables(['# Oslo', 'a1 a2'], ['# Bergen', 'a1'])],
  ['several tables', masterTables(['# Masters', 'a1 a2'], ['# Control plane', 'b1'])],
  ['A line in the list', `a1,${'x'.repeat(20_000)}`],
])('refuses a text with “%s”', (reason, text) => {
  expect(() => parsePastedTable(text)).toThrow(reason);
});

it('refuses valid rows that make the design too large', () => {
  const one = applyHostRows(empty, 'name\na1');
  const hosts = Array.from({ length: limits.elements }, (_, at) => ({
    ...one.hosts[0]!,
    id: `h${at}`,
  }));
  expect(planHostImport({ ...one, hosts }, 'name\nb1').problem?.data).toEqual({
    limit: limits.elements,
  });
});

it.each([
  ['Leeds', false],
  ['York', true],
])('refuses the answer %s for a host in Leeds: %s', (cell, isRefused) => {
  const design = applyHostRows(empty, 'name,zone\na1,Leeds');
  const draft = new DesignDraft(indexTopology(design));
  placeHostsByCells(draft, 'zone', [{ host: design.hosts[0]!, cell }]);
  expect(draft.refused).toBe(isRefused);
});

it('refuses a second VIP that nothing holds', () => {
  const design = designFromPastedHosts(
    'name,role,ip\na1,master,10.0.0.1\napi,vip,10.0.0.8\nweb,vip,10.0.0.9',
  );
  expect(design).toMatchObject({
    endpoints: [{ name: 'api' }],
    checks: { leftOut: [{ about: 'web' }] },
  });
});

it('refuses a second location for one host', () => {
  const design = designFromPastedHosts('name,role,zone\na1,master,Leeds\na1,worker,York');
  expect(hostsAsLines(design)).toEqual(['a1 control-plane etcd Leeds']);
});
