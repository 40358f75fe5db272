import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import type { Topology } from '../../design/model/topology.ts';
import { unfilledValuesOf } from '../../design/site/open-values.ts';
import { shownNames, neutralSketch, typeName } from '../../testing/designs/sketch.ts';
import { changeDesign } from './change-design.ts';
import { messageRenderer } from './voice.ts';

const run = (design: Topology, ...lines: string[]): Topology =>
  changeDesign(design, { do: lines }, messageRenderer('en'));

const openValues = (design: Topology): string[] =>
  unfilledValuesOf(indexTopology(design)).map(({ what }) => what);

/** Three masters in three cities, and one worker in the first. Another worker joins it there. */
function cluster(names: string): Topology {
  const design = neutralSketch('zone', ['Frankfurt', 'Munich', 'Berlin'], 3, 1);
  for (const [at, host] of design.hosts.entries())
    Object.assign(host, { name: names.split(' ')[at], addresses: [`10.0.0.${11 + at}`] });
  return design;
}

it.each([
  ['cp1 cp2 cp3 wk1', '(wk2)'],
  ['cp1 cp2 cp3 oslwk01', '(oslwk02)'],
  ['fra-cp1 muc-cp1 ber-cp1 fra-wk1', '(fra-wk2)'],
])('“another” follows %s with %s', (names, expected) => {
  const after = run(cluster(names), `another like=${names.split(' ').at(-1)}`);
  expect(shownNames(after, after.hosts.slice(-1))).toBe(expected);
});

it('names the hosts of an offer after the masters, as the page does', () => {
  const before = cluster('hlb-cp-01 hlb-cp-02 hlb-cp-03 hlb-wk-01');
  const after = changeDesign(before, { apply: ['front:pair'] }, messageRenderer('en'));
  expect(shownNames(after, after.hosts.slice(4))).toBe('(hlb-lb-01) (hlb-lb-02)');
});

it('asks for the name of a new host even once its address is real, also by hand', () => {
  const before = cluster('cp1 cp2 cp3 wk1');
  const added = run(before, 'another like=wk1');
  expect(openValues(added)).toEqual(['address', 'name', ...openValues(before)]);
  const byHand = structuredClone(added);
  byHand.hosts[4]!.addresses = ['10.0.0.99'];
  for (const design of [run(added, 'addresses network=10.0.0.0/24'), byHand]) {
    expect(shownNames(design)).toBe('cp1 cp2 cp3 wk1 (wk2)');
    expect(openValues(run(design, 'keep-names'))).toEqual(openValues(before));
  }
});

it('keeps the names that followed a typed one only on request', () => {
  const start = neutralSketch('zone', ['fra'], 3, 0);
  const filled = run(typeName(start, start.hosts[0]!.id, 'cp1'), 'addresses network=10.0.0.0/24');
  expect(shownNames(filled)).toBe('cp1 (cp2) (cp3)');
  expect(shownNames(run(filled, 'keep-names'))).toBe('cp1 cp2 cp3');
});
