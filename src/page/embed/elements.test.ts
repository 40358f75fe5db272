import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { templates } from '../../design/model/templates/registry.ts';
import { drawPictureWithBoxes } from '../../picture/drawn/draw-picture.ts';
import { topology } from '../../testing/topology-builder.ts';
import { badgesOf, elementsForScreenReaders } from './elements.ts';

const areasOf = (
  index: ReturnType<typeof indexTopology>,
): ReturnType<typeof drawPictureWithBoxes>['areas'] =>
  drawPictureWithBoxes(index, { language: 'en', theme: 'light' }).areas;

it.each(templates.map(({ id, build }) => [id, build] as const))(
  'lists every element of %s, at its place in the picture',
  (_, build) => {
    const index = indexTopology(build());
    const areas = areasOf(index);
    const { failureDomains, hosts, components, endpoints } = index.topology;
    const listed = elementsForScreenReaders(index).map(({ id }) => id);
    expect(listed).toEqual(
      [...failureDomains, ...hosts, ...components, ...endpoints].map(({ id }) => id),
    );
    // A single region has no shape. Only its name is drawn, in the margin.
    const withoutShape = listed.filter((id) => !areas.has(id));
    expect(withoutShape).toEqual(
      failureDomains.filter(({ kind }) => kind === 'region').map(({ id }) => id),
    );
  },
);

it('shows one badge for each shape, with its worst problem', () => {
  const index = indexTopology(topology().loadBalancers(2).stacked(1).build());
  const badges = badgesOf(
    areasOf(index),
    new Map([
      ['lb1', 'info'],
      ['host-lb1', 'error'],
      ['m1', 'warning'],
      ['a-link', 'error'],
    ]),
  );
  expect(badges.map(({ severity }) => severity)).toEqual(['error', 'warning']);
});
