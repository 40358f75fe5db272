import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { renderMessage } from '../../design/model/message.ts';
import { viewIds } from '../../design/model/schema/views.ts';
import type { Topology } from '../../design/model/topology.ts';
import { drawViewWithPanelOptions } from '../../picture/mermaid/short-view.ts';
import type { ViewId } from '../../picture/mermaid/view.ts';
import { flowchartOf } from '../../testing/imports/flowchart-reader.ts';
import { topology } from '../../testing/topology-builder.ts';
import { describeTextEdits } from './describe-edits.ts';
import { reconcileTextEdits } from './reconcile.ts';

const design = topology()
  .zones(3)
  .loadBalancers(2)
  .stacked(3)
  .vip('10.0.0.100')
  .with((each) => {
    each.notes = [
      { id: 'loan', text: 'On  loan', on: each.hosts.at(-1)?.id ?? '' },
      { id: 'fibre', text: 'Dark fibre', on: 'zone-a' },
    ];
  })
  .build();
const bank = topology().zones(3).stacked(3).externalLoadBalancer(['zone-a', 'zone-b']).build();

/** Edits the text of a view. */
async function editViewText(base: Topology, view: ViewId, from: string | RegExp, to: string) {
  const drawn = drawViewWithPanelOptions(indexTopology(base), view, {
    language: 'en',
    components: false,
  });
  const known = { flowchart: await flowchartOf(drawn.text), shapes: drawn.shapes };
  const result = reconcileTextEdits(
    base,
    view,
    known,
    await flowchartOf(drawn.text.replace(from, to)),
  );
  expect(result.notes).toEqual([]);
  const says = renderMessage(describeTextEdits(base, result.topology), 'en');
  return { ...result, says };
}

it.each(viewIds)('finds no edit in the unchanged short text of the view %s', async (view) => {
  for (const each of [design, bank])
    expect((await editViewText(each, view, '', '')).commands).toEqual([]);
});

it.each<[ViewId, string | RegExp, string, string]>([
  ['traffic', /lb-2(?= -\.-> )/, 'lb-2 & lb-3', 'adds the load balancer lb-3'],
  ['traffic', '"master-1<', '"alpha<', 'renames master-1 to alpha'],
  [
    'traffic',
    /\nmaster-2\(.*| & master-2/g,
    '',
    'removes the master master-2 and removes the etcd member etcd-2',
  ],
  ['traffic', /(?<=lb-1 -->.*)master-1 & /, '', 'removes a link'],
  [
    'traffic',
    /$/,
    'm7(master-7)\nm8(master-8)\nm9(master-9)',
    'adds the master master-7 and makes 2 more changes',
  ],
  [
    'cluster',
    /$/,
    'subgraph master-4\nm4([API server])\ne4[(etcd-4)]\nend',
    'adds the master master-4 and adds the etcd member etcd-4',
  ],
  [
    'cluster',
    /$/,
    'subgraph zone4[Berlin]\nlb-3\nend',
    'adds the zone Berlin and adds the load balancer lb-3',
  ],
  ['traffic', /$/, 'lb-1 -.- note7>"a master"]', 'adds a note'],
  ['cluster', 'On  loan', 'Ours', 'changes a note'],
  ['cluster', /.*note1.*/, '', 'removes a note'],
])('in the view %s, %s → %j %s', async (view, from, to, sentence) => {
  expect((await editViewText(design, view, from, to)).says).toBe(`Your text ${sentence}.`);
});

it.each(['password: hunter2', 'at 172.22.9.77'])(
  'does not store the mask of “%s”',
  async (hidden) => {
    const noted = { ...design, notes: [{ id: 'ilo', text: `iLO ${hidden}` }] };
    const options = { language: 'en', components: false, addresses: 'none' } as const;
    const { text, shapes } = drawViewWithPanelOptions(indexTopology(noted), 'cluster', options);
    const known = { flowchart: await flowchartOf(text), shapes };
    const edited = await flowchartOf(text.replace('iLO', 'BMC'));
    const { topology: after, notes } = reconcileTextEdits(noted, 'cluster', known, edited);
    expect(after.notes).toEqual(noted.notes);
    expect(notes.map((note) => renderMessage(note, 'en')).join()).toContain('on the canvas');
  },
);

it('moves a note with its line, and keeps its text and the other notes', async () => {
  const { topology: after } = await editViewText(design, 'cluster', 'master-3 -.- ', 'lb-1 -.- ');
  expect(after.notes).toEqual([
    { ...design.notes?.[0], on: design.hosts[0]?.id },
    design.notes?.[1],
  ]);
});

it.each<[string | RegExp, string, string]>([
  ['"f5-2<', '"edge<', 'renames f5-2 to edge'],
  [/\nf5-2\[.*|\n.*\| f5-2|\nf5-2 .*/g, '', 'removes the load balancer f5-2'],
  [/$/, 'f5 -.-> f5-3\nf5-3 --> master-1 & master-2 & master-3', 'adds the load balancer f5-3'],
])('edits devices: %s → %j %s', async (from, to, sentence) => {
  const { says, topology: after } = await editViewText(bank, 'traffic', from, to);
  expect(says).toBe(`Your text ${sentence}.`);
  expect([after.hosts, after.links]).toEqual([bank.hosts, bank.links]);
});

const onMasters = topology().stacked(3).loadBalancersOnMasters().vip('10.0.0.100').build();

it.each<[string, Topology, string | RegExp, string, object[]]>([
  [
    'a location in a label',
    design,
    'lb-2<br/>in zone-b',
    'lb-2<br/>in zone-c',
    [{ type: 'move-host', host: 'host-lb2', failureDomain: 'zone-c' }],
  ],
  [
    'a label without its location',
    design,
    'lb-2<br/>in zone-b',
    'lb-2',
    [{ type: 'move-host', host: 'host-lb2', failureDomain: null }],
  ],
  [
    'the location of a device',
    bank,
    'f5-2<br/>in zone-b',
    'f5-2<br/>in zone-c',
    [{ type: 'move-host', failureDomain: 'zone-c' }],
  ],
  [
    'a new name of a location in all labels',
    design,
    /in zone-b/g,
    'in north',
    [{ type: 'rename', id: 'zone-b', name: 'north' }],
  ],
  [
    'the host in a label',
    onMasters,
    'on master-3',
    'on master-1',
    [{ type: 'move-component', target: { host: 'host-m1' } }],
  ],
  [
    'a name above the host in a label',
    onMasters,
    'on master-3',
    'edge<br/>on master-3',
    [{ type: 'rename', name: 'edge' }],
  ],
  [
    'a new name over a label with a location',
    design,
    'lb-2<br/>in zone-b',
    'edge',
    [{ type: 'rename' }, { type: 'rename' }],
  ],
  [
    'a dotted arrow between two layers',
    design,
    'layer-balancers -->',
    'layer-balancers -.->',
    design.links.map(() => ({ patch: { mode: 'standby' } })),
  ],
  [
    'a new host with two roles',
    design,
    /$/,
    'cp-4(["cp-4<br/>master, etcd"])',
    [{ kind: 'control-plane', name: 'cp-4' }, { kind: 'etcd' }],
  ],
])('applies %s in the cluster', async (_, base, from, to, commands) => {
  expect((await editViewText(base, 'cluster', from, to)).commands).toMatchObject(commands);
});
