import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { arbitraryTopology } from '../../testing/generators/arbitrary-topology.ts';
import { countCases } from '../../testing/generators/count-cases.ts';
import { topology } from '../../testing/topology-builder.ts';
import { svgMarkup, type SvgElement } from '../../format/svg-element.ts';
import { parseSvg } from '../../format/svg-tree.ts';
import { indexTopology, type TopologyIndex } from '../../design/graph/topology-index.ts';
import { renderMessage } from '../../design/model/message.ts';
import { plainText } from '../../format/text.ts';
import { slidePicture } from './slide-picture.ts';
import { offeredSlides } from './slides.ts';
import { simulateSlide } from './simulate-slide.ts';

const wordsOf = ({ name, children }: SvgElement): readonly string[] =>
  children.flatMap((child) =>
    typeof child === 'string'
      ? name === 'text' || name === 'tspan'
        ? [child]
        : []
      : wordsOf(child),
  );

function slideOf(index: TopologyIndex, id: string): SvgElement {
  const slide = offeredSlides(index).find((each) => each.id === id)!;
  const place = { number: 2, of: 7, design: index.topology.metadata.name };
  return slidePicture(index, simulateSlide(index, slide), place, {
    theme: 'light',
    language: 'en',
  });
}

const design = (): ReturnType<typeof topology> =>
  topology('prod').zones(3).stacked(3).loadBalancers(2).vip('10.0.0.100').oneSegment();

it('contains title, effect and number as real text, and the details as a description', () => {
  const slide = slideOf(indexTopology(design().build()), 'suggested:holder');
  const words = wordsOf(slide);
  expect(words).toEqual(
    expect.arrayContaining([
      'The API stays up',
      'vip · moved to lb-2',
      'master-3',
      'One load balancer is lost.',
      ' Requests hang for up to 4 s.',
      'Until lb-1 recovers, one more failure could take the API down.',
      '2 / 7',
      'prod',
    ]),
  );
  expect(svgMarkup(slide)).toMatch(
    /"bold"[^>]*>\nOne load balancer is lost.\n<tspan font-weight="normal">/,
  );
  expect(svgMarkup(slide)).toMatch(
    /<desc>The API serves .* [\d.–]+ s: vip fails over from lb-1 to lb-2/,
  );
});

it('shows long texts completely', () => {
  const name = Array.from({ length: 60 }, (_, at) => `word${at}`).join(' ');
  const long = design()
    .with((built) => {
      built.metadata.name = name;
      built.scenarios = [{ id: 's1', name, steps: [{ action: 'fail', targets: ['zone-b'] }] }];
    })
    .build();
  const slide = slideOf(indexTopology(long), 'scenario:s1');
  const words = wordsOf(slide).join(' ');
  expect(words.split(name)).toHaveLength(3);
  expect(words).not.toContain('…');
  expect(Number(slide.attributes['height'])).toBeGreaterThanOrEqual(900);
});

describe('any design', () => {
  it('gives a valid slide with the whole effect', async () => {
    const reached = countCases();
    await fc.assert(
      fc.property(arbitraryTopology(), fc.constantFrom('light', 'dark'), (document, theme) => {
        const index = indexTopology(document);
        for (const slide of offeredSlides(index).slice(0, 4)) {
          const told = simulateSlide(index, slide);
          const place = { number: 1, of: 1, design: document.metadata.name };
          const picture = slidePicture(index, told, place, { theme, language: 'en' });
          const markup = svgMarkup(picture);
          reached(document);
          expect(parseSvg(markup)).toBeDefined();
          expect(markup).not.toMatch(/NaN|Infinity|undefined/);
          for (const text of [told.lost, told.effect, told.note].filter(
            (each) => each !== undefined,
          )) {
            expect(wordsOf(picture).join(' ')).toContain(
              plainText(renderMessage(text, 'en')).split(' ').at(-1),
            );
          }
        }
      }),
      { numRuns: 25 },
    );
  });
});
