import { expect, it } from 'vitest';
import { applyOrThrow } from '../../design/commands/apply.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { templates } from '../../design/model/templates/registry.ts';
import type { Topology } from '../../design/model/topology.ts';
import { twoRoomsAndOffice } from '../../testing/designs/two-rooms.ts';
import { unknownLinks } from '../unknown/links-question.ts';
import { questionOf } from '../unknown/questions.ts';
import { placementUnknowns } from './place-facts.ts';
import { describeSurvival } from './describe-survival.ts';

const openFacts = (design: Topology) =>
  placementUnknowns(indexTopology(design)).map(({ fact }) => fact);
const fatalLosses = (design: Topology) => describeSurvival(indexTopology(design)).fatal;

/** Answers the first open question with each of `keys` in turn. */
const answered = (design: Topology, ...keys: string[]): Topology =>
  keys.reduce((before, key) => {
    const index = indexTopology(before);
    const { answers = [] } = questionOf(index, placementUnknowns(index)[0]!) ?? {};
    return answers
      .find((each) => each.key === key)!
      .commands.reduce((each, command) => applyOrThrow(each, command), before);
  }, design);

it('asks about the links, and fails with the room in which a third site’s only uplink ends', () => {
  const design = twoRoomsAndOffice();
  expect(openFacts(design)).toEqual(['line']);
  expect([openFacts(answered(design, 'yes')), fatalLosses(answered(design, 'yes'))]).toEqual([
    [],
    [],
  ]);
  expect(fatalLosses(answered(design, 'b'))).toEqual(['b']);
});

it('asks no template and no cloud design about links', () => {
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
