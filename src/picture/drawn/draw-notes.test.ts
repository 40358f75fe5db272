import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { boundsOf, containsPoint, rectsOverlap } from '../../design/layout/rect.ts';
import { notesInDesign } from '../../design/model/notes.ts';
import type { Topology } from '../../design/model/topology.ts';
import { svgMarkup } from '../../format/svg-element.ts';
import { arbitraryNotes } from '../../testing/generators/arbitrary-notes.ts';
import { awkwardText } from '../../testing/generators/awkward-text.ts';
import { pictureDesigns } from '../../testing/designs/picture-designs.ts';
import { pictureBoundingBoxes } from '../../testing/outputs/picture-shapes.ts';
import { topology } from '../../testing/topology-builder.ts';
import { descriptionOf, drawPictureWithBoxes } from './draw-picture.ts';
import type { PictureOptions } from './options.ts';

const draw = (design: Topology, options: Partial<PictureOptions> = {}) =>
  drawPictureWithBoxes(indexTopology(design), { language: 'en', theme: 'light', ...options });
const textsIn = (design: Topology, options?: Partial<PictureOptions>): string[] =>
  pictureBoundingBoxes(draw(design, options).picture).texts.map(({ text }) => text);

const noted = topology()
  .zones(3)
  .loadBalancers(2)
  .stacked(3)
  .vip('10.0.0.100')
  .with((design) => {
    design.metadata.description = 'For payments';
    design.notes = [
      { id: 'a', text: 'Dark fibre', on: 'zone-c' },
      { id: 'b', text: 'On loan', on: 'host-m3' },
      { id: 'c', text: 'Old', on: 'host-lb1' },
    ];
  })
  .build();

it('puts a note into a free cell or below, and names an owner that is far away', () => {
  const { notes, areas, picture } = draw(noted);
  const [general, zone, near, far] = notes;
  const frame = areas.get('zone-c')!;
  expect(general?.rect.y).toBeLessThan(areas.get('vip')!.y);
  expect(containsPoint(frame, zone!.rect)).toBe(true);
  expect(near?.rect.y).toBeGreaterThan(frame.y + frame.height);
  expect([near?.heading, far?.heading]).toEqual([[], ['lb-1']]);
  expect(descriptionOf(picture)).toContain('Note on master-3: On loan');
});

it('leaves out notes that are not wanted or whose owner is not shown, and masks a secret', () => {
  expect(draw(noted, { notes: false }).notes).toEqual([]);
  expect(textsIn(noted, { notes: 'owned' })).not.toContain('For payments');
  expect(draw(noted, { only: ['zone-a'] }).notes.map(({ text }) => text)).toEqual([
    'For payments',
    'Old',
  ]);
  const text = `join with --token ${'abc123'}.${'0123456789abcdef'.split('').toReversed().join('')}`;
  const leaking = { ...noted, notes: [{ id: 'a', text }] };
  expect(draw(leaking).notes.at(-1)?.text).toBe('join with --token ***');
  expect(svgMarkup(draw(leaking).picture)).not.toContain('abc123');
});

it('draws every note inside the picture, over no card and no other note, and as text', async () => {
  const designs = Object.values(pictureDesigns).filter(({ design }) => design.hosts.length > 0);
  const text = fc.oneof(awkwardText(), fc.lorem({ maxCount: 40 }));
  await fc.assert(
    fc.property(fc.constantFrom(...designs), arbitraryNotes(text), ({ design }, withNotes) => {
      const { notes, table, picture } = draw(withNotes(design));
      const cards = [...table.endpoints, ...table.rows.flatMap((row) => row.cards)];
      expect(notes).toHaveLength(notesInDesign(withNotes(design)).length);
      notes.forEach(({ rect }, at) => {
        const others = [...cards.map(({ box }) => box), ...notes.slice(0, at).map((n) => n.rect)];
        expect(others.filter((other) => rectsOverlap(other, rect))).toEqual([]);
        expect(rect.x + rect.width).toBeLessThan(Number(picture.attributes['width']));
        expect(rect.y + rect.height).toBeLessThan(Number(picture.attributes['height']));
      });
      expect(svgMarkup(picture)).not.toMatch(/<(?!\/?(?:svg|title|desc|rect|g|text|path)\b)/);
    }),
    { numRuns: 150 },
  );
});

it('says nothing against a sketch', () => {
  const pair = topology().loadBalancers(2).vip('').build();
  expect(textsIn(pair)).toEqual(
    expect.arrayContaining(['HAProxy,', 'keepalived', 'takes over (VRRP)']),
  );
  const sketch = topology().loadBalancers(2).controlPlanes(3).build();
  expect(textsIn(sketch).join(' ')).not.toMatch(/No API endpoint|unusable|no address/);
});

it('draws the devices of a load balancer in their zones', () => {
  const design = topology().zones(3).stacked(3).externalLoadBalancer(['zone-a', 'zone-b']).build();
  const { areas } = draw(design);
  expect(containsPoint(areas.get('zone-b')!, areas.get('f5:device-2')!)).toBe(true);
  expect(textsIn(design).filter((text) => text === 'appliance')).toHaveLength(2);
  expect(textsIn(design, { failed: ['f5:device-1'] })).toContain('needs 1 of 2 · 1 up');
});

it.each(['host-lb1', 'host-lb2'])('puts a note beside %s if there is room', (on) => {
  const design = topology().zones(3).loadBalancers(2, { in: [] }).stacked(5).workers(3).build();
  const { notes, areas } = draw({
    ...design,
    notes: [{ id: 'n', text: 'Run by the network team', on }],
  });
  expect(rectsOverlap(notes[0]!.rect, { ...areas.get(on)!, x: 0, width: Infinity })).toBe(true);
});

it.each(noted.hosts)('leads the line of a note on $name past the names of locations', ({ id }) => {
  const failureDomains = noted.failureDomains.map((each) => ({
    ...each,
    name: `Data centre ${each.name}`,
  }));
  const { notes, picture } = draw({
    ...noted,
    failureDomains,
    notes: [{ id: 'a', text: 'On loan until the end of May, says the supplier', on: id }],
  });
  const names = pictureBoundingBoxes(picture)
    .texts.filter(({ text }) => text.startsWith('Data'))
    .map(({ area: [x, y, right, bottom] }) => ({ x, y, width: right - x, height: bottom - y }));
  const { leader } = notes.at(-1)!;
  const lines = leader
    .slice(1)
    .map((to, at) => boundsOf([leader[at]!, to].map((each) => ({ ...each, width: 1, height: 1 }))));
  expect(names).toHaveLength(3);
  expect(names.filter((name) => lines.some((line) => rectsOverlap(line, name)))).toEqual([]);
});
