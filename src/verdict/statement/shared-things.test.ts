import { expect, it } from 'vitest';
import { applyOrThrow } from '../../design/commands/apply.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { renderMessage } from '../../design/model/message.ts';
import { templates } from '../../design/model/templates/registry.ts';
import type { Topology } from '../../design/model/topology.ts';
import { twoRoomsAndOffice } from '../../testing/designs/two-rooms.ts';
import { topology } from '../../testing/topology-builder.ts';
import { describeCost } from '../advice/cost.ts';
import { unknownLinks } from '../unknown/links-question.ts';
import { questionOf } from '../unknown/questions.ts';
import { placementUnknowns } from './place-facts.ts';
import { sayVerdict } from './say-verdict.ts';

const openFacts = (design: Topology) =>
  placementUnknowns(indexTopology(design)).map(({ fact }) => fact);
const fatalLosses = (design: Topology) => sayVerdict(indexTopology(design)).fatal;

/** Answers the first open question with each of `keys` in turn. */
const answered = (design: Topology, ...keys: string[]): Topology =>
  keys.reduce((before, key) => {
    const index = indexTopology(before);
    const { answers = [] } = questionOf(index, placementUnknowns(index)[0]!) ?? {};
    return answers
      .find((each) => each.key === key)!
      .commands.reduce((each, command) => applyOrThrow(each, command), before);
  }, design);

it('asks for the line of a third site, and fails with the room in which it ends', () => {
  const design = twoRoomsAndOffice();
  expect(openFacts(design)).toEqual(['line']);
  expect([openFacts(answered(design, 'yes')), fatalLosses(answered(design, 'yes'))]).toEqual([
    [],
    [],
  ]);
  expect(fatalLosses(answered(design, 'b'))).toEqual(['b']);
});

it.each([0, 1])('asks for the line of a witness’s site beside %i workers', (count) => {
  const rooms = { in: ['zone-a', 'zone-b'] };
  const design = topology().zones(3).controlPlanes(2, rooms).externalEtcd(3).workers(count, rooms);
  design.loadBalancers(2, rooms).vip('10.0.0.100').oneSegment();
  expect(openFacts(design.build())).toEqual(['line']);
});

it('asks no template and no cloud design for a line', () => {
  const rooms = twoRoomsAndOffice();
  const inCloud = { ...rooms, cluster: { ...rooms.cluster, environment: 'aws' as const } };
  const designs = [inCloud, ...templates.map((each) => each.build())];
  expect(designs.flatMap((each) => unknownLinks(indexTopology(each)))).toEqual([]);
});

it.each([undefined, true, false])(
  'asks where an array for two rooms is, if redundant is %s',
  (redundant) => {
    const design = twoRoomsAndOffice([0, 1], redundant === undefined ? {} : { redundant });
    expect(openFacts(design)).toEqual(['storage', 'line']);
    expect(fatalLosses(answered(design, 'a', 'yes'))).toEqual(['a']);
    expect(fatalLosses(answered(design, 'yes', 'yes'))).toEqual([]);
  },
);

it('counts the loss of an array alone only if the array is not redundant', () => {
  const fatalWith = (redundant: boolean) =>
    fatalLosses(twoRoomsAndOffice([0, 1, 2, 3], { mirrored: true, redundant }));
  expect([fatalWith(true), fatalWith(false)]).toEqual([[], ['san']]);
});

it('says that a new third site needs two lines', () => {
  const after = twoRoomsAndOffice();
  const before = applyOrThrow(after, { type: 'remove', ids: ['office'], contents: true });
  const cost = describeCost(indexTopology(before), indexTopology(after));
  expect(cost.map((each) => renderMessage(each, 'en'))).toContain(
    'office needs its own line to each of a and b',
  );
});
