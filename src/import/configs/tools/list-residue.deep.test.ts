import { describe, expect, it } from 'vitest';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import { blankTopology } from '../../../design/model/blank-topology.ts';
import { renderMessage } from '../../../design/model/message.ts';
import type { Topology } from '../../../design/model/topology.ts';
import {
  designFromPastedHosts,
  hostsAsLines,
  parsePastedTable,
  pasteHostList,
} from '../../../testing/edits/pasted-rows.ts';
import { importedAndPasted } from '../../../testing/imports/both-builders.ts';
import { checkDesign } from '../../../verdict/diagnostics/run.ts';
import { judge } from '../../../verdict/judge/judge.ts';
import { readAnyFile } from '../../open/read-any-file.ts';

interface Changes {
  readonly names?: string;
  readonly racks?: string;
  readonly lastRole?: string;
}

/** A list of three masters and kube-vip. `names` and `racks` have three values between bars. */
function listWith({
  names = 'cp1|cp2|cp3',
  racks = 'r1|r2|r3',
  lastRole = 'master+etcd',
}: Changes = {}): string {
  const rows = names
    .split('|')
    .map(
      (name, at) =>
        `${name},10.0.0.1${at},${at === 2 ? lastRole : 'master+etcd'},${racks.split('|')[at]}\n`,
    );
  return `name,ip,role,rack\n${rows.join('')}api,10.0.0.9,kube-vip,\n`;
}

const withColumn = (...cells: string[]): string =>
  listWith()
    .trimEnd()
    .split('\n')
    .map((line, at) => `${line},${cells[at] ?? ''}\n`)
    .join('');

const colourOf = (design: Topology) => judge(indexTopology(design)).colour;

/** The colour and the kinds to confirm, of the imported list and of the pasted one. */
const outcomesOf = async (text: string): Promise<string[]> =>
  (await importedAndPasted(text)).map(({ topology }) =>
    [colourOf(topology), ...new Set(topology.checks.leftOut?.map(({ kind }) => kind))].join(' '),
  );

it.each([
  listWith(),
  ...[
    'huey|dewey|louie',
    'k8s-ash.lan|k8s-elm.lan|k8s-oak.lan',
    'cp-a|cp-b|cp-c',
    'r1-cp1|r2-cp1|r3-cp2',
    'ip-10-0-0-10|ip-10-0-0-11|ip-10-0-0-12',
  ].map((names) => listWith({ names })),
  ...[
    'fra|muc|ber',
    'Room A|Room B|Office',
    'esx-a01|esx-b02|esx-o01',
    'lon1|lon2|dub1',
    'Frankfurt|Paris|FFM',
    '#1|#2|#3',
  ].map((racks) => listWith({ racks })),
  listWith({ names: 'osl-cp1|ber-cp1|tro-cp1', racks: 'Oslo|Bergen|Trondheim' }),
  withColumn('OS', 'Debian 12', 'Debian 12', 'Debian 13'),
  withColumn('VLAN', '120', '120', '120'),
  withColumn('Status', 'active', 'Running', ''),
  withColumn('Notes', '', '', ''),
  `Production cluster\n\n${listWith()}`,
  `${listWith()}${',,,\n'.repeat(3000)}`,
  listWith().replaceAll('\n', `${','.repeat(70)}\n`),
  listWith().replaceAll(',', ','.repeat(20)),
])('needs no confirmation: %#', async (text) => {
  expect(await outcomesOf(text)).toEqual(['green', 'green']);
});

it.each([
  ...[
    'live-cp1|live-cp2|sandbox-cp1',
    'k1-m1|k1-m2|k2-m1',
    'prod-cp1|test-cp1|dev-cp1',
    'cp1|cp2|cp01',
    'ash|elm|ashtest',
  ].map((names) => ['guessed-cluster', listWith({ names })]),
  ...[
    'rack-1|rack-2|R1',
    'Rack A|Rack B|Rack A (top)',
    '1|2|1.0',
    'fra|muc|Frankfurt',
    'DC1|DC2|Datacenter 1',
  ].map((racks) => ['guessed-apart', listWith({ racks })]),
  ...['master+etcd (learner)', 'master (planned)+etcd (planned)'].map((lastRole) => [
    'guessed-role',
    listWith({ lastRole }),
  ]),
  ['column', withColumn('Notes', 'new disks', 'new disks', 'dead since May')],
  ['column', withColumn('Disk', 'nas01', 'nas01', 'nas01')],
  ['guessed-state', withColumn('Status', 'active', 'active', 'planned')],
  ['guessed-line', `${listWith()}\nAll racks share one UPS`],
  ['guessed-line', `All racks share one UPS\n${listWith()}`],
  ['guessed-line', `Without cp3\n${listWith()}`],
  ['guessed-column', listWith({ racks: 'ann|bob|cem' }).replace(/^.*\n/, '')],
])('is amber until one confirmation of %s: %#', async (kind, text) => {
  expect(await outcomesOf(text)).toEqual([`amber ${kind}`, `amber ${kind}`]);
  expect(
    designFromPastedHosts(text, undefined, { confirmed: true }).checks.leftOut,
  ).toBeUndefined();
});

it.each(
  '#N/A #REF! #VALUE! #NAME? #DIV/0! #NV NULL nan (blank) <none> n.a. TODO Unassigned 暂无'.split(
    ' ',
  ),
)('does not know the rack that a list gives as %s', (cell) => {
  const design = designFromPastedHosts(listWith({ racks: `r1|r2|${cell}` }));
  expect([colourOf(design), design.failureDomains.length]).toEqual(['amber', 2]);
});

it('changes nothing on a second paste, and forgets the mark of a corrected list', () => {
  const text = `${listWith({ racks: 'rack-1|rack-2|R3' })}\nAsk Tom before any reboot`;
  const design = designFromPastedHosts(text);
  expect(pasteHostList(design, text)).toEqual(design);
  expect(
    pasteHostList(design, listWith({ racks: 'rack-1|rack-2|rack-3' })).checks.leftOut,
  ).toBeUndefined();
});

describe('a red verdict stays red', () => {
  const pair = 'name,ip,role\ncp1,10.0.0.1,master+etcd\ncp2,10.0.0.2,master+etcd\n';

  it.each([
    pair,
    `${pair}x1,10.0.0.3,wizard`,
    `${listWith({ racks: 'r1|r1|r2' })}\nAsk Tom before any reboot`,
  ])('%j', (text) => {
    expect(colourOf(designFromPastedHosts(text))).toBe('red');
  });

  it('while only the problem about a missing part waits', () => {
    const text =
      'name,ip,role\ncp1,10.0.0.1,master+etcd\nw1,10.0.0.1,worker\nw2,10.0.0.1,worker\nx1,10.0.0.3,wizard';
    const [open, confirmed] = [false, true].map((is) =>
      indexTopology(designFromPastedHosts(text, blankTopology(), { confirmed: is })),
    );
    const rulesOf = (problems: readonly { rule: string }[]) => problems.map(({ rule }) => rule);
    expect(judge(open!).colour).toBe('red');
    expect(rulesOf(checkDesign(open!).conditional)).toContain('control-plane/single-master');
    expect(rulesOf(checkDesign(open!).diagnostics)).toContain('network/ip-duplicate');
    expect(rulesOf(checkDesign(confirmed!).diagnostics)).toContain('control-plane/single-master');
  });
});

describe('reads what is plain', () => {
  it.each([
    'name,role,rack,hypervisor\nesx1,ESXi host,A1,\nesx2,ESXi host,A1,\nm1,master,,esx1\nm2,master,,esx2',
    'name,role,rack,hypervisor\nh1,host,A1,esx1\nm1,master,,esx1\nm2,master,A1,esx2',
  ])('a hypervisor without its rack: %j', async (text) => {
    for (const { topology } of await importedAndPasted(text)) {
      expect(topology.failureDomains).toHaveLength(3);
      expect(hostsAsLines(topology)).toContain('m1 control-plane etcd esx1 A1');
    }
  });

  it.each([
    [
      'cp-01\t10.0.0.1\tmaster\tesx-01\track-1\ncp-02\t10.0.0.2\tmaster\tesx-02\track-1',
      ['name', 'address', 'role', 'hypervisor', 'rack'],
    ],
    ['Name,Mgmt IP,Node IP,Role\ncp1,10.9.0.1,10.0.0.1,master', ['name', null, 'address', 'role']],
  ])('the columns of %j', async (text, fields) => {
    expect(parsePastedTable(text).fields).toEqual(fields);
    for (const { leftOut } of await importedAndPasted(text)) expect(leftOut).toEqual([]);
  });

  it('a table of masters above a table of other servers', async () => {
    const text = `Virtual machines:\n\nHost\tAddress\tRemarks\nvm1\t10.0.0.1\tcontrol plane\nvm2\t10.0.0.2\tcontrol plane\n
Hypervisors:\n\nHost\tAddress\tSockets\tRemarks\nhv1\t10.0.0.5\t2\tleft shelf\nhv2\t10.0.0.6\t2\tright shelf\n`;
    for (const { masters } of await importedAndPasted(text))
      expect(masters).toEqual(['vm1 10.0.0.1', 'vm2 10.0.0.2']);
  });

  it('roles after another word, under an unknown header', async () => {
    const rows = [1, 2, 3].map(
      (n) => `| master${n} | 10.0.0.${n} | 原有 Master、etcd、HAProxy、Keepalived |\n`,
    );
    const text = `| 主机 | IP | 作用 |\n|---|---|---|\n| VIP | 10.0.0.9 | 集群入口 |\n${rows.join('')}`;
    for (const { topology } of await importedAndPasted(text)) {
      expect(hostsAsLines(topology)).toContain('master1 10.0.0.1 control-plane etcd load-balancer');
      expect(topology.endpoints).toMatchObject([{ kind: 'vip', address: '10.0.0.9' }]);
    }
  });
});

it('names the limit of characters', () => {
  expect(() =>
    parsePastedTable(listWith() + `w1,10.0.1.1,worker,${'r'.repeat(700)}\n`.repeat(1500)),
  ).toThrow('1000000 characters');
});

it.each([[[0x50, 0x4b, 3, 4, 0, 0]], [[0, 1, 2, 3, 0xff]]])(
  'calls the .xlsx file %j a damaged workbook',
  async (bytes) => {
    const reading = await readAnyFile(Uint8Array.from(bytes), 'hosts.xlsx');
    expect(!reading.ok && renderMessage(reading.message, 'en')).toContain('damaged workbook');
  },
);
