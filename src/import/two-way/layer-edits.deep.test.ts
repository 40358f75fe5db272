import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { renderMessage } from '../../design/model/message.ts';
import type { Topology } from '../../design/model/topology.ts';
import { drawView } from '../../picture/mermaid/registry.ts';
import { flowchartOf } from '../../testing/imports/flowchart-reader.ts';
import { topology } from '../../testing/topology-builder.ts';
import { reconcileTextEdits } from './reconcile.ts';
import { parseFlowchart } from '../mermaid/parse/flowchart-parser.ts';

const design = topology()
  .zones(3)
  .loadBalancers(2)
  .stacked(3)
  .workers(9)
  .vip('10.0.0.100')
  .with((each) => {
    for (const host of each.hosts) host.name += '.corp.example';
    for (const part of each.components)
      part.name = each.hosts.find(({ id }) => id === part.host)!.name;
    each.notes = [{ id: 'loan', text: 'On loan', on: 'host-m1' }];
  })
  .build();
const withJumpHost = {
  ...design,
  hosts: [...design.hosts, { ...design.hosts[0]!, id: 'jump', name: 'jump', addresses: [] }],
};
const withZoneNote = { ...design, notes: [{ id: 'loan', text: 'On loan', on: 'zone-a' }] };
const bank = topology()
  .zones(3)
  .controlPlanes(3)
  .externalEtcd(3)
  .externalLoadBalancer(['zone-a', 'zone-b'])
  .build();

async function editClusterText(base: Topology, from: string | RegExp, to: string) {
  const drawn = drawView(indexTopology(base), 'cluster', {});
  const typed = drawn.text.replace(from, to);
  expect(typed).not.toBe(drawn.text);
  const known = { flowchart: await flowchartOf(drawn.text), shapes: drawn.shapes };
  const result = reconcileTextEdits(base, 'cluster', known, await flowchartOf(typed));
  const { text } = drawView(indexTopology(result.topology), 'cluster', { addresses: 'all' });
  return { ...result, text, notes: result.notes.map((note) => renderMessage(note, 'en')) };
}

const fourth = 'cp-4("cp-4<br/>10.0.0.44<br/>in zone-c")';

it.each<[string, Topology, string | RegExp, string, string | RegExp]>([
  ['a new name', design, '"master-1<', '"alpha<', ':::master --- alpha-etcd[('],
  ['a name replaced everywhere', design, /master-1/g, 'alpha', /"alpha<[^]*alpha -\.- note1/],
  [
    'several names replaced at once',
    design,
    /master-|lb-/g,
    'new-$&',
    `new-master-2<br/>${design.hosts[3]?.addresses[0]}`,
  ],
  [
    'a location in other letters',
    design,
    'lb-2<br/>in zone-b',
    'lb-2<br/>in Zone-C',
    /"lb-2<.*in zone-c/,
  ],
  ['a new host, named like its peers', design, /:::dbclass\n/, `$&${fourth}\n`, '--- cp-4-etcd[('],
  ['another location', design, 'lb-2<br/>in zone-b', 'lb-2<br/>in zone-c', /"lb-2<.*in zone-c/],
  [
    'a new location',
    design,
    'lb-2<br/>in zone-b',
    'lb-2<br/>in Paris',
    /"lb-2<.*in Paris[^]*in zone-b/,
  ],
  ['a renamed location', design, /zone-b/g, 'Paris', '<br/>3 in Paris'],
  [
    'a new master',
    design,
    /:::dbclass\n/,
    `$&${fourth}\n`,
    /needs 3 of 4[^]*10.0.0.44<br\/>in zone-c[^]*\|to any master/,
  ],
  [
    'a new master and its member',
    design,
    /:::dbclass\n/,
    `$&${fourth} --- e4[(etcd)]\n`,
    'etcd: needs 3 of 4',
  ],
  [
    'a new load balancer',
    design,
    /:::balancer\n(?=end)/,
    '$&edge\n',
    /keepalived: needs 1 of 3[^]*held by one of these/,
  ],
  ['a renamed host without a role', withJumpHost, /(?<=")jump/, 'gate', /Other hosts[^]*"gate</],
  ['the replaced ID of such a host', withJumpHost, /jump/g, 'gate', /Other hosts[^]*"gate</],
  ['a deleted host without a role', withJumpHost, /.*"jump.*/, '', /^(?![^]*Other hosts)/],
  ['a deleted master', design, /.*\("master-3.*/, '', 'etcd: needs 2 of 2'],
  ['a deleted holder', design, /.*\["lb-1.*/, '', 'keepalived: needs 1 of 1'],
  ['more workers', design, '("9 workers', '("12 workers', '12 workers<br/>4 in zone-a'],
  [
    'more workers in one site',
    design,
    /:::worker\n/,
    '$&more("2 workers<br/>in zone-b")\n',
    '5 in zone-b',
  ],
  ['other software', design, 'HAProxy', 'NGINX', 'NGINX, keepalived'],
  ['an address and a port', design, '10.0.0.100:6443', '10.0.0.99:8443', '10.0.0.99:8443'],
  [
    'fewer targets',
    design,
    '|to any master|',
    '|"lb-1 to all masters<br/>lb-2 to master-2"|',
    'lb-2 to master-2"',
  ],
  [
    'a further role',
    design,
    '"master-2<',
    '"master-2<br/>also a worker<',
    'zone-b<br/>also a worker',
  ],
  ['a learner', design, /(?<=master-3.*)\(etcd\)/, '("etcd<br/>learner")', 'etcd: needs 2 of 2'],
  ['another owner of a note', design, 'master-1 -.-', 'master-2 -.-', 'master-2 -.- note1'],
  [
    'another owner of a note in the frame of notes',
    withZoneNote,
    'in zone-a:',
    'in zone-b:',
    'in zone-b:<br/>On loan',
  ],
  ['a deleted note', design, /.*On loan.*/, '', /^(?![^]*On loan)/],
  [
    'a new member',
    bank,
    /:::dbclass\n/,
    '$&kv[("kv<br/>in zone-a")]\n',
    /\(external\): needs 3 of 4[^]*uses all etcd members/,
  ],
  ['a moved appliance', bank, 'f5-2<br/>in zone-b', 'f5-2<br/>in zone-c', 'f5-2<br/>in zone-c'],
  [
    'a new appliance',
    bank,
    /:::balancer\n(?=end)/,
    '$&f3["f3<br/>in zone-c"]\n',
    /Appliances: needs 1 of 3[^]*f3<br\/>in zone-c/,
  ],
])('applies %s', async (_, base, from, to, result) => {
  const { text, notes } = await editClusterText(base, from, to);
  expect(notes).toEqual([]);
  expect(text).toMatch(result);
});

it.each([
  ['"master-1<', '"alpha<', 'alpha.corp.example'],
  ['"master-1<', '"alpha.dmz.example<', 'alpha.dmz.example'],
  [':::dbclass\n', `:::dbclass\n${fourth}\n`, 'cp-4.corp.example'],
])('gives a domain to the name if %s becomes %s', async (from, to, name) => {
  const { hosts } = (await editClusterText(design, from, to)).topology;
  expect(hosts.map((host) => host.name)).toContain(name);
});

it('does not store the mask of a name that the diagram shortens', async () => {
  const hosts = design.hosts.with(0, { ...design.hosts[0]!, name: `lb-${'x'.repeat(70)}` });
  const { commands, notes } = await editClusterText({ ...design, hosts }, '"lb-xx', '"edge-xx');
  expect({ commands, notes }).toEqual({
    commands: [],
    notes: [expect.stringContaining('hides part of that name')],
  });
});

it.each([
  ['needs 2 of 3', 'needs 1 of 3', 'has no effect'],
  ['3 in zone-a', '5 in zone-a', 'has no effect'],
  ['lb-2<br/>in zone-b', 'lb-2<br/>zone-c', 'was not recognised'],
  ['lb-2<br/>in zone-b', 'lb-2 in zone-c', 'was not recognised'],
  ['10.0.0.100', '10.0.0.300', 'not an IP address'],
  [':::dbclass\n', ':::dbclass\nmaster-1(cp-4)\n', 'two lines of the text use its ID'],
  ['(VIP)', '(kube-vip)', 'keeps its role'],
  ['Masters with etcd', 'Masters (k3s) with etcd', 'cannot change the installer'],
])('says why %s cannot become %s', async (from, to, reason) => {
  const { commands, notes } = await editClusterText(design, from, to);
  expect({ commands, notes }).toEqual({ commands: [], notes: [expect.stringContaining(reason)] });
});

it('does not switch external etcd to stacked by the title of its frame', async () => {
  const { commands, notes } = await editClusterText(bank, '(external)', '(stacked)');
  expect({ commands, notes }).toEqual({
    commands: [],
    notes: [expect.stringContaining('cannot switch')],
  });
});

it('names a host on an arrow that the text does not have', async () => {
  const { notes } = await editClusterText(design, '|to any master|', '|"to master-1, mastr-2"|');
  expect(notes).toEqual([expect.stringContaining('“mastr-2”')]);
});

it('names the line that lacks a quote', async () => {
  const text = 'flowchart TD\na("one)\nb\nc("two")';
  expect(await parseFlowchart(text)).toMatchObject({ ok: false, line: 2 });
});

it('changes nothing when the comments are deleted', async () => {
  expect(await editClusterText(design, /%%.*/g, '')).toMatchObject({ commands: [], notes: [] });
});
