import { expect, it } from 'vitest';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import { templates } from '../../../design/model/templates/registry.ts';
import { deflateToBase64Url } from '../../../design/persistence/encoded-topology.ts';
import { svgElement, type SvgElement } from '../../../format/svg-element.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { drawForEmbed } from './embed-drawing.ts';
import { decodeSnapshot, snapshotPrefix } from './embed-snapshot.ts';

const look = { language: 'en', theme: 'light', isUpright: false } as const;

it.each(templates.map(({ id, build }) => [id, build] as const))(
  'names every host of %s for screen readers',
  (_, build) => {
    const design = build();
    const { shapes } = drawForEmbed(indexTopology(design), new Map(), look);
    const listed = shapes.filter(({ kind }) => kind === 'host');
    expect(listed.map(({ label }) => label.split(' ')[0])).toEqual(
      design.hosts.map(({ name }) => name),
    );
  },
);

it('shows one badge for each shape, with its worst problem', () => {
  const index = indexTopology(topology().loadBalancers(2).stacked(1).build());
  const severities = new Map([
    ['lb1', 'info'],
    ['host-lb1', 'error'],
    ['m1', 'warning'],
    ['a-link', 'error'],
  ] as const);
  const { badges } = drawForEmbed(index, severities, look);
  expect(badges.map(({ severity }) => severity)).toEqual(['error', 'warning']);
});

function snapshotWith(child: SvgElement) {
  const drawing = { picture: svgElement('svg', {}, child), shapes: [], badges: [] };
  const texts = { language: 'en', title: '', verdict: { counts: [] } };
  const views = [{ ...texts, wide: drawing, upright: drawing }];
  return decodeSnapshot(
    snapshotPrefix + deflateToBase64Url(JSON.stringify({ views, darkColours: {} })),
  );
}

it('reads only shapes and texts from a snapshot', () => {
  expect(snapshotWith(svgElement('rect', { fill: '#fff' }))).toBeDefined();
  expect(snapshotWith(svgElement('script', {}))).toBeUndefined();
  expect(snapshotWith(svgElement('rect', { onclick: '' }))).toBeUndefined();
  expect(snapshotWith(svgElement('rect', { fill: 'url(#a)' }))).toBeUndefined();
  expect(decodeSnapshot(`${snapshotPrefix}cut`)).toBeUndefined();
});

it('opens a stored snapshot that counts the causes of the verdict separately', () => {
  const drawing = drawForEmbed(indexTopology(topology().stacked(1).build()), new Map(), look);
  const counts = [
    { kind: 'error', icon: 'error', count: 1 },
    { kind: 'cause', icon: 'error', count: 2 },
    { kind: 'info', icon: 'info', count: 4 },
  ];
  const view = {
    language: 'en',
    title: 'lab',
    verdict: { counts },
    wide: drawing,
    upright: drawing,
  };
  const stored = JSON.stringify({ views: [view], darkColours: {} });
  expect(decodeSnapshot(snapshotPrefix + deflateToBase64Url(stored))?.views[0]?.verdict).toEqual({
    counts: [
      { icon: 'error', count: 3 },
      { icon: 'info', count: 4 },
    ],
  });
});
