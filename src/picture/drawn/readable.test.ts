import { describe, expect, it } from 'vitest';
import { pictureDesigns } from '../../testing/designs/picture-designs.ts';
import {
  lineCrossesArea,
  areasOverlap,
  pictureBoundingBoxes,
} from '../../testing/outputs/picture-shapes.ts';
import { topology } from '../../testing/topology-builder.ts';
import { svgMarkup } from '../../format/svg-element.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { templateById } from '../../design/model/templates/registry.ts';
import type { Topology } from '../../design/model/topology.ts';
import { widthInWidestFont } from './any-font.ts';
import { drawPicture } from './draw-picture.ts';
import { wrapBalanced } from './wrap-balanced.ts';
import type { PictureOptions } from './options.ts';
import { withShortNames } from '../../design/layout/short-names.ts';

const draw = (design: Topology, options: Partial<PictureOptions> = {}) =>
  drawPicture(indexTopology(design), { language: 'en', theme: 'light', ...options });
const textsIn = (design: Topology, layer: string, options?: Partial<PictureOptions>): string[] =>
  pictureBoundingBoxes(draw(design, options)).texts.flatMap((each) =>
    each.layer === layer ? each.text : [],
  );
const template = (id: string): Topology => templateById(id)!.build();

describe.each(Object.entries(pictureDesigns))('%s', (_, { design }) => {
  it('keeps its texts in their cards and in the picture, in the widest font', () => {
    const picture = draw(design, {
      verdict: 'Survives the loss of any one host or zone. '.repeat(5),
    });
    const { cards, texts } = pictureBoundingBoxes(picture);
    const tags = svgMarkup(picture).match(/<text .*/g) ?? [];
    expect(tags).toHaveLength(texts.length);
    const outside = texts.filter(({ text, area: [x, top, , y] }, at) => {
      const tag = tags[at] ?? '';
      if (tag.includes('text-anchor')) return false;
      const scale = Number(/matrix\((\S+)/.exec(tag)?.[1] ?? 1);
      const style = {
        size: Number(/font-size="([\d.]+)"/.exec(tag)?.[1] ?? 12),
        bold: tag.includes('"bold"'),
      };
      const ends = cards
        .filter(([x1, y1, x2, y2]) => x1 < x && x < x2 && y1 < top && y < y2)
        .map((card) => card[2]);
      return (
        x + scale * widthInWidestFont(text, style) >
        Math.min(Number(picture.attributes['width']), ...ends) + 0.5
      );
    });
    expect(outside.map(({ text }) => text)).toEqual([]);
  });

  it('has room for its ports', () => {
    const { lines, cards, texts } = pictureBoundingBoxes(draw(design, { ports: true }));
    const ports = texts.filter(({ text, layer }) => layer === 'labels' && /^\d{3,5}$/.test(text));
    const hit = ports.filter(
      (port) =>
        lines.some((line) => lineCrossesArea(line, port.area)) ||
        cards.some((card) => areasOverlap(card, port.area)) ||
        texts.some((other) => other !== port && areasOverlap(other.area, port.area)),
    );
    expect(hit).toEqual([]);
  });
});

describe('host names', () => {
  const named = (...names: string[]): Topology => {
    const design = topology().stacked(names.length).build();
    design.hosts.forEach((host, at) => Object.assign(host, { name: names[at] }));
    return design;
  };

  it.each([
    [
      ['a.corp.example', 'b.corp.example'],
      ['a', 'b'],
    ],
    [
      ['a.corp.example', 'b.corp.example', 'c'],
      ['a', 'b', 'c'],
    ],
    [
      ['a.one.example', 'b.one.example', 'c.two.example'],
      ['a', 'b', 'c.two.example'],
    ],
    [
      ['m.one.example', 'm.two.example'],
      ['m.one.example', 'm.two.example'],
    ],
    [
      ['a.corp.example', 'b.corp.example', 'a'],
      ['a.corp.example', 'b.corp.example', 'a'],
    ],
    [
      ['10.0.0.1', '11.0.0.1'],
      ['10.0.0.1', '11.0.0.1'],
    ],
  ])('%j become %j', (names, short) => {
    const { index } = withShortNames(indexTopology(named(...names)));
    expect(index.topology.hosts.map(({ name }) => name)).toEqual(short);
  });

  it('are all there for seven masters in five zones, and the legend has their end', () => {
    const design = topology().zones(5).stacked(7).kubeVip('10.0.0.100').build();
    design.hosts.forEach((host, at) =>
      Object.assign(host, { name: `ip-10-20-${at}-147.eu-central-1.compute.internal` }),
    );
    expect(
      new Set(
        textsIn(design, 'cards')
          .join('')
          .match(/ip-10-20-\d-147/g),
      ).size,
    ).toBe(7);
    expect(textsIn(design, 'legend').at(-1)).toContain('.eu-central-1.compute.internal');
  });
});

it('explains the lines that it has, and no others', () => {
  const legend = (id: string): string => textsIn(template(id), 'legend').join('|');
  expect(legend('lb-on-masters')).toMatch(
    /each load balancer forwards to all API servers.*replicate/,
  );
  expect(legend('lb-on-masters')).not.toContain('API server to etcd');
  expect(legend('external-5-5-3-zones')).toContain('API server to etcd');
  expect(legend('single-master')).not.toMatch(/replicate|load balancer|takes over/);
});

it('draws the line of a load balancer on standby dashed', () => {
  const dashed = svgMarkup(draw(template('stacked-3-zones'), { legend: false })).match(
    /stroke-dasharray/g,
  );
  // One dashed line to the standby load balancer, and one from it.
  expect(dashed).toHaveLength(2);
});

it('writes the ports if it is asked to', () => {
  const design = template('external-5-5-3-zones');
  expect(textsIn(design, 'labels')).not.toContain('2379');
  expect(textsIn(design, 'labels', { ports: true })).toEqual(
    expect.arrayContaining(['6443', '2379']),
  );
  expect(textsIn(design, 'legend', { ports: true }).join()).toContain('2380');
});

it('keeps arrows in the middle of their cards, whatever the names of the zones', () => {
  const design = template('stacked-3-zones');
  const uprights = (): number[] =>
    pictureBoundingBoxes(draw(design)).lines.flatMap(([x1, , x2]) => (x1 === x2 ? x1 : []));
  const before = uprights();
  for (const domain of design.failureDomains) domain.name = `europe-west4-${domain.id}`;
  expect(uprights()).toEqual(before);
});

it('leaves no character alone on a line', () => {
  expect(wrapBalanced('生产环境控制平面主机第一号', 160, { size: 13 })).toEqual([
    '生产环境控制平',
    '面主机第一号',
  ]);
});
