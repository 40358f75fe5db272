import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { domainChain, etcdAccessOf, indexTopology } from '../graph/topology-index.ts';
import { renderMessage } from '../model/message.ts';
import { parseTopology } from '../model/parsing/parse-topology.ts';
import type { Topology } from '../model/topology.ts';
import { topology } from '../../testing/topology-builder.ts';
import { applyCommand } from '../commands/apply.ts';
import { readTable } from './read-table.ts';
import { elementsToTsv } from './write-rows.ts';
import {
  parseHostRows,
  applyHostRows,
  planHostImport,
  parsePastedTable,
} from '../../testing/edits/pasted-rows.ts';
import { runCommands } from '../../testing/edits/run-commands.ts';

const empty = topology().build();

describe('planning a table', () => {
  it('adds hosts, their components, and the locations that they name', () => {
    const design = applyHostRows(
      empty,
      'name,role,address,zone,rack\nm1,"master, etcd",10.0.0.11,zone-a,r1\nm2,"master, etcd",10.0.0.12,zone-b,r1',
    );
    expect(design.failureDomains.map(({ kind, name }) => [kind, name])).toEqual([
      ['zone', 'zone-a'],
      ['rack', 'r1'],
      ['zone', 'zone-b'],
      ['rack', 'r1'],
    ]);
    expect(design.hosts.map(({ name, addresses }) => [name, ...addresses])).toEqual([
      ['m1', '10.0.0.11'],
      ['m2', '10.0.0.12'],
    ]);
    expect(design.components.map(({ kind, name }) => [kind, name])).toEqual([
      ['control-plane', 'm1'],
      ['etcd', 'm1'],
      ['control-plane', 'm2'],
      ['etcd', 'm2'],
    ]);
    expect(design.etcdClusters).toMatchObject([{ placement: 'stacked' }]);
  });

  it.each([
    ['stacked', 'm1,master+etcd', 'master', 3],
    ['stacked', 'm1,master+etcd', 'master+etcd', 3],
    ['external', 'e1,etcd\nm1,master', 'master', 1],
  ])('gives new masters the %s etcd of their peers (%#)', (placement, rows, role, members) => {
    const before = applyHostRows(empty, `name,role\n${rows}`);
    const index = indexTopology(applyHostRows(before, `name,role\nm2,${role}\nm3,${role}`));
    const used = index.controlPlanes.map((each) => etcdAccessOf(index, each)?.placement);
    expect(used).toEqual([placement, placement, placement]);
    expect(index.etcdMembers).toHaveLength(members);
  });

  it('changes existing hosts by name, and reports unchanged ones', () => {
    const before = applyHostRows(
      empty,
      'name,role,address,zone\nm1,master,10.0.0.11,zone-a\nm2,master,10.0.0.12,zone-a',
    );
    const table = 'name,role,address,zone\nM1,master,10.0.0.21,zone-b\nm2,master,,\nm3,worker,,';
    expect(planHostImport(before, table).rows.map(({ change }) => change)).toEqual([
      'add',
      'same',
      'add',
    ]);
    const after = applyHostRows(before, table);
    expect(after.hosts.map(({ addresses }) => addresses)).toEqual([
      ['10.0.0.21'],
      ['10.0.0.12'],
      [],
    ]);
    expect(after.components).toHaveLength(3);
  });

  it('adds endpoints and locations by their rows', () => {
    const after = applyHostRows(
      empty,
      'name,role,address,region\nr,region,,\nz,可用区,,r\nvip-1,VIP,10.0.0.100,',
    );
    expect(after.endpoints).toMatchObject([{ kind: 'vip', address: '10.0.0.100' }]);
    expect(after.failureDomains[1]?.parent).toBe(after.failureDomains[0]?.id);
  });

  it('reports errors by row and column, and applies the other rows', () => {
    const result = planHostImport(
      empty,
      'name,role,address,port\n,master,,\na,wizard,,\nb,master,10.0.0.300,\nc,lb,,70000\nd,"zone, master",,\ne,worker,,\ne,worker,,',
    );
    expect(
      result.rows.map(({ change, problems }) => [change, ...problems.map(({ field }) => field)]),
    ).toEqual([
      ['wrong', 'name'],
      ['wrong', 'role'],
      ['wrong', 'address'],
      ['wrong', 'port'],
      ['wrong', 'role'],
      ['add'],
      ['wrong', 'name'],
    ]);
    expect(result.after.hosts).toMatchObject([{ name: 'e' }]);
  });

  it('stops at a table without names, with one message', () => {
    const result = planHostImport(empty, 'zone,ip\nzone-a,10.0.0.1');
    expect(result).toMatchObject({ rows: [], after: empty });
    expect(renderMessage(result.problem ?? { text: { en: '' } }, 'en')).toContain('name');
  });

  it('refuses only the row that does not fit its location', () => {
    const before = applyHostRows(empty, 'name,role,zone\nz,zone,\nr,region,');
    const result = planHostImport(before, 'name,role,zone\nr,region,z\nm1,master,z');
    expect(result.rows.map(({ change }) => change)).toEqual(['wrong', 'add']);
  });
});

describe('merged cells', () => {
  /** The names of hosts and of the domains around them, innermost first. */
  const hostLocations = (design: Topology): string[] =>
    design.hosts.map(({ name, failureDomain }) =>
      [name, ...domainChain(indexTopology(design), failureDomain).map((each) => each.name)].join(),
    );

  it('put new hosts at the location of the rows above, with or without headings', () => {
    const rows = 'zone-a\tm1\t10.0.0.1\n\tm2\t10.0.0.2\nzone-b\tm3\t10.0.0.3\n\tm4\t10.0.0.4';
    const expected = ['m1,zone-a', 'm2,zone-a', 'm3,zone-b', 'm4,zone-b'];
    expect(hostLocations(applyHostRows(empty, `zone\tname\tip\n${rows}`))).toEqual(expected);
    expect(hostLocations(applyHostRows(empty, rows))).toEqual(expected);
    expect(parseHostRows(empty, rows).map(({ filled }) => filled)).toEqual([
      {},
      { zone: 'zone-a' },
      {},
      { zone: 'zone-b' },
    ]);
  });

  it('repeat the component on new hosts, but create no second VIP', () => {
    const { components, endpoints, hosts } = applyHostRows(
      empty,
      'role,name\nmaster + etcd,m1\n,m2\nworker,w1\n,w2\nvip,api\n,spare',
    );
    expect(components.map(({ kind }) => kind).toSorted()).toEqual([
      'control-plane',
      'control-plane',
      'etcd',
      'etcd',
      'worker',
      'worker',
    ]);
    expect(endpoints).toHaveLength(1);
    expect(hosts.at(-1)?.name).toBe('spare');
  });

  it('include racks, but only within their zone', () => {
    const text = 'zone,rack,name\na,r1,m1\n,,m2\n,r2,m3\nb,,m4\n,,m5\n,r3,m6';
    expect(hostLocations(applyHostRows(empty, text))).toEqual([
      'm1,r1,a',
      'm2,r1,a',
      'm3,r2,a',
      'm4,b',
      'm5,b',
      'm6,r3,b',
    ]);
  });

  it('are none where a column begins empty or repeats itself', () => {
    expect(hostLocations(applyHostRows(empty, 'name,zone\nm1,\nm2,a\nm3,'))).toEqual([
      'm1',
      'm2,a',
      'm3',
    ]);
    expect(hostLocations(applyHostRows(empty, 'name,zone\nm1,a\nm2,a\nm3,'))).toEqual([
      'm1,a',
      'm2,a',
      'm3',
    ]);
  });

  it('move no existing host, and ignore rows copied from a design', () => {
    const before = applyHostRows(empty, 'name,zone\nm1,a\nm2,b');
    const after = applyHostRows(before, 'name,zone,ip\nm1,c,\nm2,,10.0.0.2');
    expect(hostLocations(after)).toEqual(['m1,c', 'm2,b']);
    const design = topology().zones(2).host('m1', 'zone-a').host('m2', 'zone-b').host('free');
    const ids = design.build().hosts.map(({ id }) => id);
    const text = elementsToTsv(indexTopology(design.build()), ids);
    expect(hostLocations(applyHostRows(empty, text))).toEqual(['m1,zone-a', 'm2,zone-b', 'free']);
  });
});

describe('writing rows', () => {
  it('writes rows that can be read again unchanged', () => {
    const design = topology().zones(2).stacked(3).loadBalancers(2).vip('10.0.0.100').build();
    const index = indexTopology(design);
    const text = elementsToTsv(
      index,
      [...design.failureDomains, ...design.hosts, ...design.components, ...design.endpoints].map(
        ({ id }) => id,
      ),
    );
    const result = planHostImport(design, text);
    expect(result.rows.flatMap(({ problems }) => problems)).toEqual([]);
    expect(new Set(result.rows.map(({ change }) => change))).toEqual(new Set(['same']));
    expect(result.after).toBe(design);
  });

  it('prevents formulas in names, and restores the name', () => {
    const name = '=HYPERLINK("http://evil")';
    const design = runCommands(empty, { type: 'add-host', name });
    const text = elementsToTsv(indexTopology(design), [design.hosts[0]?.id ?? '']);
    expect(text.split('\n')[1]).toMatch(/^"'=/);
    expect(parsePastedTable(text).rows[0]?.[0]).toBe(name);
  });
});

const cell = fc.oneof(
  fc.constantFrom(
    'm1',
    'M1',
    'zone-a',
    'master',
    'etcd',
    'lb',
    'vip',
    'rack',
    '10.0.0.1',
    '',
    'name',
  ),
  fc.constantFrom('zone', 'ip', '角色', '"', '\t', '\r', '__proto__', '=1+1', '\u0000', '\u202E'),
  fc.string({ maxLength: 12, unit: 'binary' }),
);

describe('any table', () => {
  it('never throws, and its plan is one step that gives a valid design', async () => {
    await fc.assert(
      fc.property(
        fc.array(fc.array(cell, { maxLength: 6 }), { maxLength: 8 }),
        fc.constantFrom('\t', ',', ';'),
        (rows, separator) => {
          const text = rows.map((row) => row.join(separator)).join('\n');
          fc.pre(readTable(text).ok);
          const { after: design, rows: planned } = planHostImport(empty, text);
          expect(design !== empty).toBe(planned.some(({ change }) => change === 'add'));
          fc.pre(design !== empty);
          expect(parseTopology(design)).toMatchObject({ ok: true });
          // Pasting the same rows again changes nothing.
          const again = planHostImport(design, text);
          expect(again.rows.filter(({ change }) => change === 'add')).toEqual([]);
        },
      ),
    );
  });

  it('restores every written cell', async () => {
    await fc.assert(
      fc.property(fc.string({ minLength: 1, maxLength: 20, unit: 'binary' }), (raw) => {
        const name = raw.replace(/^[\s\u200B\uFEFF']+|[\s\u200B\uFEFF]+$/gu, '');
        fc.pre(name !== '');
        const added = applyCommand(empty, { type: 'add-host', name });
        fc.pre(added.ok);
        const text = elementsToTsv(indexTopology(added.topology), [
          added.topology.hosts[0]?.id ?? '',
        ]);
        expect(parsePastedTable(text).rows[0]?.[0]).toBe(name);
      }),
    );
  });
});
