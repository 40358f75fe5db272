import { describe, expect, it } from 'vitest';
import { withDrawingConfirmed } from '../../../testing/imports/opened-text.ts';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { drawView, views } from '../../../picture/mermaid/registry.ts';
import { answerFirstQuestion } from '../../../testing/verdict/open-verdict.ts';
import { pictureDesigns } from '../../../testing/designs/picture-designs.ts';
import { inEnglish } from '../../../testing/verdict/tell-scenario.ts';
import { judge } from '../../../verdict/judge/judge.ts';
import { placementUnknowns } from '../../../verdict/statement/place-facts.ts';
import { questionOf } from '../../../verdict/unknown/questions.ts';
import { withExtrasInDescription } from '../../kept-notes.ts';
import { readFlowchart } from '../read-flowchart.ts';
import { parseFlowchart } from '../parse/flowchart-parser.ts';

const cluster = `flowchart TD
  v[kube-vip 10.0.0.9] --> a[cp-1<br>master + etcd] & b[cp-2<br>master + etcd] & c[cp-3<br>master + etcd]`;

async function flowchartOf(text: string) {
  const parsed = await parseFlowchart(text);
  if (!parsed.ok) throw new Error('not read');
  return parsed.flowchart;
}

async function importWith(more: string) {
  const { design } = readFlowchart(await flowchartOf(`${cluster}\n${more}`), 'test');
  return { ...design, topology: withDrawingConfirmed(withExtrasInDescription(design, 'en')) };
}

const verdictOf = (design: Topology) => judge(indexTopology(design));
const hostNames = ({ hosts }: Topology) => hosts.map(({ name }) => name);

describe('a shape that the import did not use', () => {
  const twoOnOne = 'x[Old Tower] --- a & b\n y[New Tower] --- c';

  it('is asked about if its hosts are fatal together', async () => {
    const index = indexTopology((await importWith(twoOnOne)).topology);
    const question = questionOf(index, judge(index).facts[0]!)!;
    expect(judge(index).colour).toBe('amber');
    expect([question.text, ...question.answers.map(({ label }) => label)].map(inEnglish)).toEqual([
      'The diagram connects cp-1 and cp-2 to “Old Tower”. What is it?',
      'Something else',
      'A zone',
      'A hypervisor',
      'A rack',
      'Shared storage',
      'A power domain',
      'A switch',
    ]);
  });

  it.each([
    ['A hypervisor', 'red', false],
    ['Something else', 'green', true],
  ])('after the answer “%s” is %s', async (answer, colour, isListed) => {
    const { after } = answerFirstQuestion((await importWith(twoOnOne)).topology, answer);
    expect(verdictOf(after).colour).toBe(colour);
    expect(after.metadata.description.includes('Old Tower')).toBe(isListed);
    expect(after.metadata.description).toContain('- New Tower');
  });

  it.each(['Physical node 1', '物理节点 1'])(
    'takes the worker that was guessed from “%s” with it',
    async (label) => {
      const { topology } = await importWith(`x["${label}"] --- a & b`);
      const { after } = answerFirstQuestion(topology, 'A hypervisor');
      expect(hostNames(topology)).toHaveLength(4);
      expect([hostNames(after), after.metadata.description]).toEqual([
        ['cp-1', 'cp-2', 'cp-3'],
        '',
      ]);
      expect(answerFirstQuestion(topology, 'Something else').after.hosts).toHaveLength(4);
    },
  );

  it.each([
    ['a box around two masters', 'subgraph x[Basement]\n a\n b\n end', 'amber'],
    ['one machine with all masters', 'x[Server 7] --- a & b & c', 'amber'],
    ['a single hypervisor', 'x[ESXi 1] --- a & b & c', 'amber'],
    ['a VM on two hypervisors', 'x[ESXi 1] --- a & b\n y[ESXi 2] --- b & c', 'amber'],
    ['a client of all masters', 'x[kubectl] --> a & b & c', 'green'],
    ['redundant switches', 'x[Switch 1] & y[Switch 2] --- a & b & c', 'green'],
    ['a network', 'x[LAN 10.0.0.0/24] --- a & b & c', 'green'],
    ['a machine for each master', 'x[Tower] --- a\n y[Cube] --- b\n z[Slab] --- c', 'green'],
  ])('such as %s', async (_, more, colour) => {
    expect(verdictOf((await importWith(more)).topology).colour).toBe(colour);
  });
});

it('stores no password of an unused label', async () => {
  const { topology } = await importWith(
    'x["iLO root/Winter24!"] --- a & b\n a -. "password: Sommer25" .- b',
  );
  expect(topology.metadata.description).toContain('iLO root/***');
  expect(JSON.stringify(topology)).not.toMatch(/Winter|Sommer/);
});

it('is not green until its reading is confirmed', async () => {
  const flowchart = await flowchartOf(cluster.replace('kube-vip', 'VIP'));
  const { topology } = readFlowchart(flowchart, 'test').design;
  expect(verdictOf(topology)).toMatchObject({ colour: 'amber', facts: [{ fact: 'left-out' }] });
  expect(verdictOf((await importWith('')).topology).colour).toBe('green');
});

describe('hypervisors with lines', () => {
  it('get their VMs, and are not reported as unused', async () => {
    const { topology, shapes, notes } = await importWith(
      'x[Proxmox node A] -- runs --> a & b\n y[Proxmox node B] -- runs --> c',
    );
    expect(inEnglish(verdictOf(topology).sentence)).toMatch(/^Fails if Proxmox node A is lost/);
    expect([hostNames(topology).length, topology.metadata.description]).toEqual([3, '']);
    expect(shapes.filter(({ readAs }) => readAs === 'hypervisor')).toHaveLength(2);
    expect(notes.map(inEnglish).join()).not.toMatch(/Proxmox|runs|any regions/);
  });

  it('are several even if they have one label', async () => {
    const { topology } = await importWith('x[ESXi] --- a\n y[ESXi] --- b\n z[ESXi] --- c');
    expect([topology.failureDomains.length, verdictOf(topology).colour]).toEqual([3, 'green']);
  });
});

describe('a role without a line', () => {
  it.each([
    ['subgraph Legend\n l[Master + etcd]\n end', 3],
    ['l[Master node]', 3],
    ['l@{ shape: text, label: "Masters" }', 3],
    ['l[master-4]', 4],
    ['v --> l[master]', 4],
  ])('in %j leaves %i hosts', async (more, count) => {
    expect((await importWith(more)).topology.hosts).toHaveLength(count);
  });
});

const smallDesigns = Object.entries(pictureDesigns).filter(
  ([, { design, scenario }]) => scenario === undefined && design.hosts.length < 20,
);

it.each(smallDesigns)('asks about no shape in a view of %s', async (_, each) => {
  for (const { id } of views) {
    const { text } = drawView(indexTopology(each.design), id, { language: 'en' });
    const { topology } = readFlowchart(await flowchartOf(text), 'test').design;
    const asked = placementUnknowns(indexTopology(topology)).flatMap(({ column }) => column ?? []);
    expect({ id, asked }).toEqual({ id, asked: [] });
    expect(topology.checks.leftOut?.map(({ kind }) => kind) ?? []).not.toContain('label-words');
  }
});
