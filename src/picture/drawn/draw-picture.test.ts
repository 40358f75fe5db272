import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { arbitraryDesign } from '../../testing/generators/arbitrary-design.ts';
import { withImportedVariants } from '../../testing/generators/arbitrary-installer.ts';
import { arbitraryTopology } from '../../testing/generators/arbitrary-topology.ts';
import { countCases } from '../../testing/generators/count-cases.ts';
import { pictureDesigns } from '../../testing/designs/picture-designs.ts';
import {
  linesCoincide,
  lineCrossesArea,
  areasOverlap,
  pictureBoundingBoxes,
  type Area,
} from '../../testing/outputs/picture-shapes.ts';
import { topology } from '../../testing/topology-builder.ts';
import { svgMarkup, type SvgElement } from '../../format/svg-element.ts';
import { explainScenario } from '../../verdict/analysis/scenario/explain-scenario.ts';
import type { Scenario } from '../../verdict/analysis/verdict.ts';
import { indexTopology, type TopologyIndex } from '../../design/graph/topology-index.ts';
import type { Topology } from '../../design/model/topology.ts';
import { drawPicture } from './draw-picture.ts';
import type { PictureOptions } from './options.ts';
import { scenarioPictureOptions } from './scenario-picture-options.ts';

const english: PictureOptions = { language: 'en', theme: 'light' };

const textsOf = (design: Topology, options: Partial<PictureOptions> = {}): readonly string[] =>
  pictureBoundingBoxes(drawPicture(indexTopology(design), { ...english, ...options })).texts.map(
    ({ text }) => text,
  );

const scenarioOptions = (
  index: TopologyIndex,
  scenario: Scenario = { failed: [] },
): ReturnType<typeof scenarioPictureOptions> =>
  scenarioPictureOptions(index, { scenario, report: explainScenario(index, scenario) });

describe.each(Object.entries(pictureDesigns))('%s', (_, { design, scenario }) => {
  describe.each(['en', 'zh'] as const)('in %s', (language) => {
    const index = indexTopology(design);
    const picture = drawPicture(index, {
      language,
      theme: 'light',
      ...scenarioOptions(index, scenario),
    });
    const { lines, cards, texts } = pictureBoundingBoxes(picture);

    it('has lines, unless nothing is linked or works', () => {
      const sides = scenario === undefined ? [] : explainScenario(index, scenario).sides;
      const works =
        sides.length === 0 || sides.some(({ state }) => state.usableControlPlanes.length > 0);
      expect(lines.length > 0).toBe(works && design.links.length + design.endpoints.length > 0);
    });

    it('has no line through a card or a text', () => {
      const hits = lines.flatMap((line) => [
        ...cards.filter((card) => lineCrossesArea(line, card)),
        ...texts.filter(({ area }) => lineCrossesArea(line, area)).map(({ text }) => text),
      ]);
      expect(hits).toEqual([]);
    });

    it('has no two lines on each other', () => {
      const hits = lines.flatMap((line, at) =>
        lines.slice(at + 1).filter((other) => linesCoincide(line, other)),
      );
      expect(hits).toEqual([]);
    });

    it('has all texts beside each other, and inside the picture', () => {
      const { width = 0, height = 0 } = picture.attributes;
      const whole: Area = [0, 0, Number(width), Number(height)];
      const hits = texts.flatMap(({ text, area }, at) => [
        ...texts
          .slice(at + 1)
          .filter((other) => areasOverlap(area, other.area))
          .map((other) => [text, other.text]),
        ...(area[0] < whole[0] || area[2] > whole[2] || area[3] > whole[3] ? [text] : []),
      ]);
      expect(hits).toEqual([]);
    });

    it('has every text of a card inside it', () => {
      const hits = texts.filter(
        ({ area, layer }) =>
          layer === 'cards' &&
          !cards.some(
            ([x1, y1, x2, y2]) =>
              x1 <= area[0] && y1 <= area[1] && area[2] <= x2 + 0.5 && area[3] <= y2,
          ),
      );
      expect(hits.map(({ text }) => text)).toEqual([]);
    });
  });
});

it('keeps the order of the canvas', () => {
  const swapped = topology()
    .zones(2)
    .stacked(2)
    .with((design) => {
      design.layout = { 'zone-a': { x: 500, y: 9 }, 'zone-b': { x: 0, y: 0 } };
    })
    .build();
  const x = (name: string): number =>
    pictureBoundingBoxes(drawPicture(indexTopology(swapped), english)).texts.find(
      ({ text }) => text === name,
    )?.area[0] ?? 0;
  expect(x('zone-b')).toBeLessThan(x('zone-a'));
  expect(x('master-2')).toBeLessThan(x('master-1'));
});

it('says how many of each layer the API needs, and how many are up', () => {
  const design = topology().loadBalancers(2).stacked(5).vip('10.0.0.100').build();
  expect(textsOf(design)).toEqual(expect.arrayContaining(['needs 1 of 2', 'needs 3 of 5']));
  expect(textsOf(design)).not.toContain('needs 1 of 5');
  expect(textsOf(design, { failed: ['host-m1', 'e2'] })).toEqual(
    expect.arrayContaining(['needs 3 of 5 · 3 up', 'etcd · down']),
  );
  expect(textsOf(design, { language: 'zh' })).toContain('5 个中需 3 个');
});

describe('in a scenario', () => {
  const design = topology().zones(3).loadBalancers(2).stacked(3).vip('10.0.0.100').build();
  const index = indexTopology(design);
  const draw = (scenario: Scenario): SvgElement =>
    drawPicture(index, { ...english, ...scenarioOptions(index, scenario) });
  const told = (scenario: Scenario): readonly string[] =>
    pictureBoundingBoxes(draw(scenario)).texts.map(({ text }) => text);

  it('is the same as before if nothing has failed', () => {
    expect(draw({ failed: [] })).toEqual(drawPicture(index, english));
  });

  it('says who holds the VIP now', () => {
    expect(told({ failed: ['host-lb1'] })).toContain('vip · moved to lb-2');
    expect(told({ failed: ['lb1:keepalived'] })).toContain('vip · moved to lb-2');
    expect(told({ failed: ['host-m1'] })).toContain('vip');
  });

  it('says what is isolated, and draws no requests to it', () => {
    const scenario = { failed: [], cuts: [['zone-c']] };
    expect(told(scenario)).toEqual(
      expect.arrayContaining(['zone-c · isolated', 'etcd · unusable', '3 up, 2 connected']),
    );
    const lines = (picture: SvgElement): number => pictureBoundingBoxes(picture).lines.length;
    expect(lines(draw(scenario))).toBeLessThan(lines(draw({ failed: [] })));
    expect(told({ failed: [], cuts: [['host-m3']] })).toContain('isolated');
    expect(told({ failed: [], cuts: [['host-m1', 'zone-b']] }).join(' ')).toContain(
      'disconnected from zone-b',
    );
  });

  it('says what runs in vain without a quorum', () => {
    const texts = told({ failed: ['host-m1', 'host-m2'] });
    expect(texts).toEqual(
      expect.arrayContaining(['API server · unusable', 'etcd · unusable', 'vip · unusable']),
    );
  });
});

it('draws zones with only workers as one column if there are too many', () => {
  const design = topology().zones(10).loadBalancers(2).stacked(7).workers(10).vip('10.0.0.100');
  const picture = drawPicture(indexTopology(design.build()), english);
  const told = pictureBoundingBoxes(picture).texts.map(({ text }) => text);
  expect(told.join(' ')).toContain('3 zones: zone-h');
  expect(told).toEqual(expect.arrayContaining(['zone-b', 'zone-g', 'master-7']));
  expect(told.join(' ')).toContain('3 workers');
});

it('joins the members of an external etcd cluster', () => {
  const design = topology().controlPlanes(3).externalEtcd(3).vip('10.0.0.100').build();
  const joins = (failed: readonly string[]): number =>
    drawPicture(indexTopology(design), { ...english, failed })
      .children.flatMap((child) => (typeof child === 'string' ? [] : child.children))
      .flatMap((layer) =>
        typeof layer !== 'string' && layer.attributes['class'] === 'joins' ? layer.children : [],
      ).length;
  expect(joins([])).toBe(2);
  expect(joins(['e2'])).toBe(1);
});

it('leaves out what is turned off', () => {
  const design = topology('ha').zones(2).stacked(2).workers(2).kubeVip('10.0.0.100').build();
  const bare = { title: false, legend: false, addresses: false, workers: false } as const;
  const all = textsOf(design);
  const less = textsOf(design, bare);
  const gone = all.filter((text) => !less.includes(text));
  expect(gone).toEqual(expect.arrayContaining(['ha', '10.0.0.100:6443', '10.0.0.11', 'worker-1']));
  expect(gone.some((text) => text.startsWith('“needs'))).toBe(true);
  expect(less).toContain('master-1');
});

it('draws a selection with everything in it, and the numbers of the whole design', () => {
  const design = topology().zones(3).loadBalancers(2).stacked(3).vip('10.0.0.100').build();
  const drawn = textsOf(design, { only: ['zone-a', 'm2', 'vip'] });
  expect(drawn).toEqual(
    expect.arrayContaining(['vip', 'lb-1', 'master-1', 'master-2', 'needs 2 of 3']),
  );
  expect(drawn).not.toContain('master-3');
  expect(drawn).not.toContain('lb-2');
});

it('keeps lines, cards and texts of any small design apart', async () => {
  const reached = countCases();
  await fc.assert(
    fc.property(withImportedVariants(arbitraryDesign), (design) => {
      const { lines, cards, texts } = pictureBoundingBoxes(
        drawPicture(indexTopology(design), english),
      );
      lines.forEach((line, at) => {
        expect(cards.some((card) => lineCrossesArea(line, card))).toBe(false);
        reached(design);
        expect(texts.some(({ area }) => lineCrossesArea(line, area))).toBe(false);
        expect(lines.slice(at + 1).some((other) => linesCoincide(line, other))).toBe(false);
      });
      texts.forEach(({ area }, at) => {
        expect(texts.slice(at + 1).some((other) => areasOverlap(area, other.area))).toBe(false);
      });
    }),
  );
});

it('draws any design, always the same, and never markup from names', async () => {
  await fc.assert(
    fc.property(arbitraryTopology(), fc.constantFrom('en', 'zh'), (design, language) => {
      const draw = (): string =>
        svgMarkup(drawPicture(indexTopology(design), { language, theme: 'auto' }));
      const markup = draw();
      expect(draw()).toBe(markup);
      const names = new Set(Array.from(markup.matchAll(/<\/?([^\s/>]+)/g), ([, name]) => name));
      const known = new Set(['svg', 'title', 'desc', 'style', 'g', 'rect', 'path', 'text']);
      expect([...names].filter((name) => !known.has(name ?? ''))).toEqual([]);
      expect(markup).not.toMatch(/NaN|Infinity|undefined/);
    }),
  );
});

it('calls keepalived without a proxy no load balancer', () => {
  const design = topology()
    .stacked(3)
    .loadBalancersOnMasters()
    .vip('10.0.0.100')
    .with((document) => {
      const { components, hosts, links } = document;
      document.links = links.filter(({ from, to }) => from.at(-1) === to.at(-1));
      for (const each of components) {
        if (each.kind !== 'load-balancer') continue;
        each.software = 'none';
        each.name = hosts.find(({ id }) => id === each.host)!.name;
      }
    });
  const texts = textsOf(design.build());
  expect(texts).toContain('keepalived');
  expect(texts.filter((text) => /load balancer|^LB/i.test(text))).toEqual([]);
});

it('does not send the workers of k3s to the endpoint', () => {
  const design = topology()
    .cluster({ installer: 'k3s' })
    .stacked(3)
    .workers(1)
    .kubeVip('10.0.0.100');
  expect(textsOf(design.build()).join(' ')).toContain('Clients outside the cluster');
});
