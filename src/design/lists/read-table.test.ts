import { describe, expect, it } from 'vitest';
import {
  componentKindNames,
  endpointKindNames,
  failureDomainKindNames,
} from '../model/wording/kind-names.ts';
import { inLanguage, languages, type Localized } from '../model/message.ts';
import { topology } from '../../testing/topology-builder.ts';
import { looksLikeTable, readTable } from './read-table.ts';
import { readRoles } from './words.ts';
import {
  applyHostRows,
  planHostImport,
  parsePastedTable,
} from '../../testing/edits/pasted-rows.ts';

const empty = topology().build();

describe('reading a table', () => {
  it('blames the rows, not the columns, of a very long list', () => {
    expect(() => parsePastedTable('wk-1,worker,10.0.0.1\n'.repeat(60_000))).toThrow(/2,?000 rows/);
  });

  it.each(
    [componentKindNames, failureDomainKindNames, endpointKindNames]
      .flatMap(Object.entries<Localized>)
      // A row with the role “storage” is a host.
      .filter(([kind]) => kind !== 'storage'),
  )('knows the name of the kind %s in every language', (kind, name) => {
    for (const language of languages) {
      expect(readRoles(inLanguage(name, language))).toEqual({ ok: true, roles: [kind] });
    }
  });

  it.each([
    'F5',
    'F5 BIG-IP',
    'F5 LTM',
    'Citrix ADC',
    'NetScaler',
    'hardware load balancer',
    'Load balancer (F5)',
    'FortiADC',
    '硬件负载均衡',
    'F5负载均衡',
  ])('reads the role %s as an external load balancer', (role) => {
    expect(readRoles(role)).toEqual({ ok: true, roles: ['external-lb'] });
  });

  it('reads a witness as an etcd member, but not the witness of another system', () => {
    for (const role of ['Witness', '仲裁节点', 'etcd witness'])
      expect(readRoles(role)).toEqual({ ok: true, roles: ['etcd'] });
    expect(readRoles('vSAN witness').ok).toBe(false);
  });

  it.each([
    ['tabs', 'name\trole\nm1\tmaster'],
    ['commas', 'Name, Role\r\nm1, master\r\n'],
    ['semicolons', 'name;role\nm1;master'],
    ['quotes', '"name","role"\n"m1","master"'],
    ['a byte order mark', '\uFEFFname,role\nm1,master'],
  ])('reads cells separated by %s', (_what, text) => {
    expect(parsePastedTable(text)).toMatchObject({
      rows: [['m1', 'master']],
      fields: ['name', 'role'],
    });
  });

  it('keeps separators, line breaks and quotes inside quoted cells', () => {
    expect(parsePastedTable('name,role\n"a ""b"", c\nd",etcd').rows).toEqual([
      ['a "b", c\nd', 'etcd'],
    ]);
  });

  it('recognises Chinese headings in any order, and ignores unknown ones', () => {
    const { fields } = parsePastedTable(
      '可用区\t主机名\t序列号\tIP地址\t角色\t机柜\nz\tm\t7\t10.0.0.1\t主节点\tr',
    );
    expect(fields).toEqual(['zone', 'name', null, 'address', 'role', 'rack']);
  });

  it('accepts addresses with a prefix length, but no network addresses', () => {
    const { hosts } = applyHostRows(empty, 'name,ip\nm1,10.0.0.11/24\nm2,"fd00::2/64, 10.0.0.12"');
    expect(hosts.map(({ addresses }) => addresses)).toEqual([
      ['10.0.0.11'],
      ['fd00::2', '10.0.0.12'],
    ]);
    expect(planHostImport(empty, 'name,ip\nm1,10.0.0.0/24').after).toBe(empty);
  });

  it('finds the headers below a title', () => {
    const { rows, fields } = parsePastedTable(
      'Servers 2026\t\t\n\t\t\nName\tIP\tAZ\nm1\t10.0.0.1\ta',
    );
    expect([rows, fields]).toEqual([[['m1', '10.0.0.1', 'a']], ['name', 'address', 'zone']]);
  });

  it.each([
    ['a title above semicolons', 'Servers\nname;role;ip\nm1;master;10.0.0.1\nm2;master;10.0.0.2'],
    [
      'a title with a date',
      'Servers\t2026-05-01\t\nname\trole\tip\nm1\tmaster\t10.0.0.1\nm2\tmaster\t10.0.0.2',
    ],
    [
      'two rows of heads',
      'Host,,Network,CPU\nName,Role,IP address,Cores\nm1,master,10.0.0.1,4\nm2,master,10.0.0.2,4',
    ],
    ['one tab in a note', 'name,role,ip,note\nm1,master,10.0.0.1,\nm2,master,10.0.0.2,"old\tnew"'],
    ['a semicolon in a note', 'name,role,ip,note\nm1,master,10.0.0.1,a; b\nm2,master,10.0.0.2,'],
    [
      'longer heads',
      'No.\tServer name\tServer role\tPublic IP\tPrivate IP\n1\tm1\tmaster\t192.0.2.1\t10.0.0.1\n2\tm2\tmaster\t192.0.2.2\t10.0.0.2',
    ],
    [
      'longer Chinese heads',
      '序号\t服务器名称\t服务器角色\t内网IP地址\n1\tm1\tmaster\t10.0.0.1\n2\tm2\t主节点\t10.0.0.2',
    ],
    [
      'a type that is no role',
      'name,VM type,role,ip\nm1,virtual,master,10.0.0.1\nm2,virtual,master,10.0.0.2',
    ],
    [
      'a network mask',
      'name,role,ip\nm1,master,10.0.0.1 255.255.255.0\nm2,master,10.0.0.2/255.255.255.0',
    ],
    ['a sum', 'name,role,ip,CPU\nm1,master,10.0.0.1,4\nm2,master,10.0.0.2,4\nTotal,,,8'],
    [
      'a Markdown table',
      '| name | role | ip |\n|---|:-:|---|\n| m1 | master | 10.0.0.1 |\n| m2 | master | 10.0.0.2 |',
    ],
    ['a code block', '```\nname,role,ip\nm1,master,10.0.0.1\nm2,master,10.0.0.2\n```'],
    [
      'aligned columns',
      'NAME  ROLES    INTERNAL-IP\nm1    master   10.0.0.1\nm2    master   10.0.0.2',
    ],
    [
      'lines of a hosts file',
      '127.0.0.1 localhost\n# masters\n10.0.0.1 m1 master\n10.0.0.2 m2 master',
    ],
  ])('understands the whole table with %s', (_what, text) => {
    expect(looksLikeTable(text)).toBe(true);
    const { hosts, components, failureDomains } = applyHostRows(empty, text);
    expect(hosts.map(({ name, addresses }) => [name, ...addresses])).toEqual([
      ['m1', '10.0.0.1'],
      ['m2', '10.0.0.2'],
    ]);
    expect(components.map(({ kind }) => kind)).toEqual(['control-plane', 'control-plane']);
    expect(failureDomains).toEqual([]);
  });

  it.each([
    ['cp-#.corp.example cp-#', []],
    ['cp-# cp-#.corp.example', []],
    ['k8s-cp-# master#', []],
    ['k8s-master-# m#', []],
    ['cp-# node#.corp.example', []],
    ['cp-# dc#', ['dc1', 'dc2', 'dc3']],
    ['cp-# az#', ['az1', 'az2', 'az3']],
  ])('takes no alias in “%s” for a zone', (names, zones) => {
    const lines = [1, 2, 3].map((n) => `10.0.0.${n} ${names.replaceAll('#', String(n))}`);
    const vip = zones.length === 0 ? ['10.0.0.9 k8s.corp.example k8s-vip'] : [];
    const { failureDomains } = applyHostRows(empty, [...vip, ...lines].join('\n'));
    expect(failureDomains.map(({ name }) => name)).toEqual(zones);
  });

  it.each([[['fra.de', 'muc.de', 'St.Gallen']], [['N1', 'N2', 'W1']]])(
    'keeps the zones %j of a list that is no hosts file',
    (sites) => {
      const lines = sites.map((site, at) => `cp-${at},10.0.0.1${at},master,${site}`);
      const { failureDomains } = applyHostRows(empty, lines.join('\n'));
      expect(failureDomains.map(({ name }) => name)).toEqual(sites);
    },
  );

  it.each([
    ['Master node', 'control-plane'],
    ['Load Balancer (HAProxy)', 'load-balancer'],
    ['etcd server', 'etcd'],
    ['master 节点', 'control-plane'],
    ['etcd（外部）', 'etcd'],
  ])('recognises the role of a %s', (role, kind) => {
    expect(applyHostRows(empty, `name,role\na,${role}`).components).toMatchObject([{ kind }]);
  });

  it('treats a single “host” column as the name', () => {
    expect(parsePastedTable('ip,host\n10.0.0.1,m1').fields).toEqual(['address', 'name']);
  });

  it('guesses the columns without headings', () => {
    const { heads, fields } = parsePastedTable(
      '10.0.0.1,m1,zone-a,master\n10.0.0.2,m2,zone-b,master+etcd',
    );
    expect(heads).toBeUndefined();
    expect(fields).toEqual(['address', 'name', 'zone', 'role']);
  });

  it.each(['', ' \n\t\n', 'name,role\n', `${'x,'.repeat(60)}y`, 'x\n'.repeat(3_000)])(
    'refuses other text with one message (%#)',
    (text) => {
      expect(readTable(text)).toMatchObject({ ok: false });
    },
  );
});

describe('recognising a table', () => {
  it.each(['name,role\nm1,master', 'm1\tmaster', '10.0.0.1,m1\n10.0.0.2,m2'])(
    'recognises %j',
    (text) => {
      expect(looksLikeTable(text)).toBe(true);
    },
  );

  it.each([
    'Well, this is prose, not rows.',
    '{"a": 1, "b": 2}',
    'm1',
    'kind: Cluster\ntype: controlplane\nhostname: cp-1',
    'nodes:\n- {address: 10.0.0.1, role: [etcd]}',
    '',
    'flowchart LR\n a-->b',
  ])('rejects %j', (text) => {
    expect(looksLikeTable(text)).toBe(false);
  });
});

it('keeps a remark of an aligned table in one cell', () => {
  const text = 'Name  IP        Notes\ncp-1  10.0.0.1\ncp-2  10.0.0.2  same box as cp-1\n';
  expect(readTable(text)).toMatchObject({ table: { fields: ['name', 'address', null] } });
});
