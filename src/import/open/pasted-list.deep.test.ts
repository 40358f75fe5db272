import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { nextSketchStep } from '../../design/commands/layers/sketch-steps.ts';
import { elementsToTsv } from '../../design/lists/write-rows.ts';
import { withoutPlaceholderAddresses } from '../../design/model/provenance/placeholder-network.ts';
import { templates } from '../../design/model/templates/registry.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { blankTopology } from '../../design/model/blank-topology.ts';
import {
  hostsAsLines,
  designFromPastedHosts,
  applyHostRows,
  pasteHostList,
  parsePastedTable,
} from '../../testing/edits/pasted-rows.ts';
import { runCommands } from '../../testing/edits/run-commands.ts';

const empty = blankTopology();

it('uses a column of sites, or keeps it open until the user gives it a meaning', async () => {
  const sites = fc.array(fc.constantFrom('Leeds', 'York', 'Hull'), { minLength: 3, maxLength: 3 });
  await fc.assert(
    fc.property(fc.constantFrom('location', 'Room', 'Standort', 'Where'), sites, (head, all) => {
      const masters = all.map((site, at) => `m${at},master,${site}\n`).join('');
      const text = `host,role,${head}\n${masters}w1,worker,Leeds\nw2,worker,York`;
      const design = pasteHostList(empty, text);
      const isKnown = ['location', 'Room'].includes(head);
      expect(design.failureDomains.length > 0).toBe(isKnown);
      expect(design.checks.leftOut?.[0]?.about).toBe(isKnown ? undefined : head);
      expect(
        pasteHostList(design, text, { columns: { 2: 'zone' } }).checks.leftOut,
      ).toBeUndefined();
    }),
    { numRuns: 40 },
  );
});

it.each([
  ['name,room,site\nm1,a,b', ['name', null, 'zone']],
  ['name,room,city\nm1,a,York\nm2,b,York', ['name', null, 'zone']],
  ['name,location\nm1,R1-U12\nm2,R1-U14', ['name', null]],
  ['10.0.0.1 cp1.a.example cp1\n10.0.0.2 cp2.a.example cp2', ['name', 'address']],
])('takes no small place or alias for a zone in %j', (text, fields) => {
  expect(parsePastedTable(text).fields).toEqual(fields);
});

it('takes roles from names', () => {
  const design = designFromPastedHosts(
    '10.5.0.10 k8s-api-vip\n10.5.0.11 mgmt-cp-01\n10.5.0.12 nas',
  );
  expect(design.endpoints).toMatchObject([{ address: '10.5.0.10' }]);
  expect(hostsAsLines(design)).toEqual([expect.stringContaining('control-plane'), 'nas 10.5.0.12']);
});

it('keeps drawn roles, and makes no workers without masters', () => {
  const text = '10.0.0.1 node1\n10.0.0.2 node2';
  expect(pasteHostList(empty, text).components).toEqual([]);
  const drawn = applyHostRows(empty, 'name,role\nnode1,master');
  expect(pasteHostList(drawn, text).components).toEqual(drawn.components);
});

it('offers hosts without a role as masters, across the zones', () => {
  const design = applyHostRows(empty, 'name,zone\nash,a\nelm,a\nfir,b\noak,c');
  const { command } = nextSketchStep(indexTopology(design))!.choices[0]!;
  const lines = hostsAsLines(runCommands(design, command));
  expect(lines.map((line) => line.includes('control-plane'))).toEqual([true, false, true, true]);
});

it.each([' ', '  '])('keeps a list of roles between %j in one cell', (gap) => {
  const row = ['store-edge-01', '10.9.0.5', 'control-plane,etcd,worker', 'Leeds'];
  expect(parsePastedTable(row.join(gap)).rows).toEqual([row]);
});

it.each(['infra', 'storage'])('reads the role %s as a worker', (role) => {
  expect(hostsAsLines(applyHostRows(empty, `name,role\na,${role}`))).toEqual(['a worker']);
});

it('is not confirmed until a host with an empty role cell has a role', () => {
  let design = empty;
  const marks = ['', '', 'master', ''].map((role) => {
    const text = `name,role\nbert,${role}\nanna,master`;
    design = pasteHostList(design, text);
    return design.checks.leftOut?.map(({ about }) => about) ?? [];
  });
  expect(marks).toEqual([['bert'], ['bert'], [], []]);
});

it('has the ports and interfaces of the rows', () => {
  const design = designFromPastedHosts(
    'name,ip,role,port,interface\nm1,10.0.0.1,master,,\nlb1,10.0.0.5,lb,8443,ens3\n',
  );
  expect(design.components[0]).toMatchObject({ kind: 'load-balancer', port: 8443 });
  expect(design.hosts[0]).toMatchObject({ name: 'lb1', interface: 'ens3' });
});

it('follows the preview: chosen columns, merged cells and wrong rows', () => {
  const text = 'name,ip,role,where\nm1,10.0.0.1,master,a\nm2,10.0.0.2,,\nm3,10.0.0.3,wizard,b\n';
  const design = designFromPastedHosts(text, empty, { columns: { 3: 'zone' }, mergedPlaces: true });
  expect(hostsAsLines(design)).toEqual([1, 2].map((n) => `m${n} 10.0.0.${n} control-plane etcd a`));
});

it('keeps an empty zone', () => {
  const design = designFromPastedHosts('name,ip,role\nm1,10.0.0.1,master\nzone-b,,zone\n');
  expect(design.failureDomains).toMatchObject([{ name: 'zone-b' }]);
});

it.each(templates.filter(({ build }) => build().etcdClusters.length > 0))(
  'reads the copied table of $id as its hosts and endpoints',
  async ({ build }) => {
    const design = build();
    const ids = [...design.hosts, ...design.endpoints].map(({ id }) => id);
    const pasted = designFromPastedHosts(elementsToTsv(indexTopology(design), ids));
    expect(hostsAsLines(pasted)).toEqual(hostsAsLines(withoutPlaceholderAddresses(design)));
    expect(pasted.endpoints.map(({ kind }) => kind)).toEqual(
      design.endpoints.map(({ kind }) => kind),
    );
    expect(pasted.checks.leftOut).toBeUndefined();
  },
);

it.each(['Name', 'VM'])(
  'takes the names from %s, and not from a column Node that repeats',
  (head) => {
    expect(parsePastedTable(`Node,${head}\npve1,cp-1\npve1,cp-2`).fields).toEqual([null, 'name']);
  },
);

it('does not forget a column whose hosts the import has renamed', async () => {
  const { checks } = designFromPastedHosts(
    'name,role,Wo\n甲,master,a1\n乙,master,a1\n丙,master,a2',
  );
  expect(JSON.stringify(checks)).toContain('"Wo"');
});

it('splits aligned columns, also where the longest cell leaves only one space', async () => {
  const name = fc.stringMatching(/^cp-[a-z]{0,8}\d$/);
  const row = fc.tuple(name, fc.constantFrom('Running', 'Off'), fc.constantFrom('HV01', 'HV02'));
  await fc.assert(
    fc.property(fc.uniqueArray(row, { minLength: 2, selector: ([each]) => each }), (rows) => {
      const heads = ['Name', 'State', 'ComputerName'];
      const all = [heads, heads.map((head) => '-'.repeat(head.length)), ...rows];
      const width = (at: number) => Math.max(...all.map((cells) => cells[at]!.length));
      const lines = all.map((cells) => cells.map((cell, at) => cell.padEnd(width(at))).join(' '));
      const table = parsePastedTable(
        `PS C:\\> Get-VM | ft Name,State,ComputerName\n\n${lines.join('\n')}`,
      );
      expect(table.rows.map((cells) => cells.filter(Boolean))).toEqual(rows);
    }),
    { numRuns: 40 },
  );
});

it('repeats the cell above for 同上', () => {
  expect(parsePastedTable('name,role,zone\nm1,master,a\nm2,同上,同上\nm3,同上,b')).toEqual(
    parsePastedTable('name,role,zone\nm1,master,a\nm2,master,a\nm3,master,b'),
  );
});

it.each([
  ['api,10.0.0.9,VIP', '10.0.0.9'],
  ['', ''],
])('reads kube-vip among the roles of masters, with the row %j', (row, address) => {
  const masters = [1, 2, 3].map((n) => `m${n},10.0.0.${n},master + kube-vip\n`).join('');
  const { endpoints, checks } = designFromPastedHosts(`name,ip,role\n${masters}${row}`);
  expect(endpoints).toMatchObject([{ kind: 'kube-vip', address, members: { length: 3 } }]);
  expect(checks.leftOut).toBeUndefined();
});
