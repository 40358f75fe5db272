import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { arbitraryTopology } from '../../testing/generators/arbitrary-topology.ts';
import { countCases } from '../../testing/generators/count-cases.ts';
import { topology } from '../../testing/topology-builder.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { renderMessage } from '../../design/model/message.ts';
import type { Topology } from '../../design/model/topology.ts';
import {
  chosenSlides,
  defaultSlideIds,
  offeredSlides,
  slidesToShow,
  type Slide,
} from './slides.ts';
import { simulateSlide } from './simulate-slide.ts';

const design = (): Topology =>
  topology().zones(3).stacked(3).loadBalancers(2).vip('10.0.0.100').oneSegment().build();
const titles = (slides: readonly Slide[], index = indexTopology(design())): string[] =>
  slides.map((slide) => renderMessage(simulateSlide(index, slide).title, 'en'));

describe('offeredSlides', () => {
  it('starts with the working design, then the most common questions', () => {
    const slides = offeredSlides(indexTopology(design()));
    expect(titles(slides)).toEqual([
      'Survives the loss of any one host or zone',
      'One load balancer is lost: the API stays up',
      'One master is lost: the API stays up',
      'zone-a is lost: the API stays up',
      'The link between zone-a and zone-b is cut',
      'zone-a and zone-b are lost: the API goes down',
    ]);
    expect(defaultSlideIds(slides)).toEqual(slides.map(({ id }) => id));
  });

  it('replaces these with saved scenarios, and still offers them', () => {
    const saved = design();
    saved.scenarios = [
      { id: 's1', name: 'Power {0}', steps: [{ action: 'fail', targets: ['zone-b'] }] },
      { id: 's2', name: 'nothing in it', steps: [] },
    ];
    const slides = offeredSlides(indexTopology(saved));
    expect(titles(slidesToShow(slides, null))).toEqual([
      'Survives the loss of any one host or zone',
      'Power {0}',
    ]);
    expect(slides.length).toBeGreaterThan(5);
  });

  it('chooses the location whose loss has the worst effect', () => {
    const twoOne = topology()
      .zones(2)
      .stacked(3, { in: ['zone-b', 'zone-b', 'zone-a'] })
      .loadBalancers(2)
      .vip('10.0.0.100')
      .build();
    const index = indexTopology(twoOne);
    expect(titles(offeredSlides(index), index)).toContain('zone-b is lost: the API goes down');
  });
});

describe('the default slides', () => {
  it('show the API stopping if a location of any kind has two of three masters', async () => {
    const kinds = fc.constantFrom('zone', 'rack', 'hypervisor', 'switch', 'power');
    const places = fc.shuffledSubarray(['a', 'a', 'b', 'b', 'c'], { minLength: 3, maxLength: 3 });
    const reached = countCases();
    await fc.assert(
      fc.property(kinds, places, (kind, used) => {
        const builder = topology().domain(kind, 'a').domain(kind, 'b').domain(kind, 'c');
        const index = indexTopology(
          builder.stacked(3, { in: used }).loadBalancers(2).vip('10.0.0.100').build(),
        );
        fc.pre(new Set(used).size < 3);
        reached(index);
        const fatal = used.find((each, at) => used.indexOf(each) < at);
        expect(titles(offeredSlides(index), index)).toContain(
          `${fatal} is lost: the API goes down`,
        );
      }),
    );
  });
});

describe('a design with hypervisors', () => {
  it.each([
    [['a', 'b', 'c'], 'a is lost: the API stays up'],
    [['a', 'b', 'b'], 'b is lost: the API goes down'],
    [['a', 'a', 'a'], 'a is lost: the API goes down'],
  ])('has one slide of the worst one, with masters on %j', (used, title) => {
    const builder = topology();
    for (const name of ['a', 'b', 'c']) builder.domain('hypervisor', name);
    const index = indexTopology(
      builder.stacked(3, { in: used }).loadBalancers(2, { in: used }).vip('10.0.0.100').build(),
    );
    expect(titles(offeredSlides(index), index).filter((each) => /^[abc] /.test(each))).toEqual([
      title,
    ]);
  });
});

describe('the chosen slides', () => {
  it('keep their order, without deleted ones and duplicates', () => {
    const slides = offeredSlides(indexTopology(design()));
    const chosen = ['suggested:place', 'scenario:gone', 'intact', 'suggested:place'];
    expect(slidesToShow(slides, chosen).map(({ id }) => id)).toEqual(['suggested:place', 'intact']);
    expect(slidesToShow(slides, [])).toEqual([]);
  });

  it.each<[unknown, readonly string[] | null]>([
    [undefined, null],
    ['slides', null],
    [{ slides: 'intact' }, null],
    [{ slides: ['intact', 3, null] }, ['intact']],
  ])('are read from any document: %j', (presentation, expected) => {
    const document = design();
    document.views = { presentation };
    expect(chosenSlides(document)).toEqual(expected);
  });
});

describe('simulateSlide', () => {
  it('stops only the role that a saved scenario names, and says so', () => {
    const steps: Slide['steps'] = [{ action: 'fail', targets: ['m1'] }];
    const { scenario, lost } = simulateSlide(indexTopology(design()), { id: 'saved', steps });
    expect(scenario.failed).toEqual(['m1']);
    expect(lost && renderMessage(lost, 'en')).toBe('API server on master-1 is lost.');
  });

  it('shows what clients get, what moves, and how long it takes', () => {
    const index = indexTopology(design());
    const slide = offeredSlides(index).find(({ id }) => id === 'suggested:holder')!;
    const told = simulateSlide(index, slide);
    expect(told.report.api).toBe('degraded');
    expect(told.times.map((time) => renderMessage(time, 'en'))[0]).toMatch(
      /^[\d.–]+ s: vip fails over from lb-1 to lb-2$/,
    );
    expect(told.scenario).toEqual({ failed: ['host-lb1'] });
  });

  it('has a text for every slide of any design', async () => {
    const reached = countCases();
    await fc.assert(
      fc.property(arbitraryTopology(), (document) => {
        const index = indexTopology(document);
        for (const slide of offeredSlides(index)) {
          const told = simulateSlide(index, slide);
          for (const language of ['en', 'zh'] as const) {
            reached(document);
            expect(renderMessage(told.report.sentence, language)).not.toBe('');
          }
        }
      }),
    );
  });
});
