import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { cardNameOf } from '../design/graph/name-of.ts';
import { indexTopology, type TopologyIndex } from '../design/graph/topology-index.ts';
import { svgMarkup } from '../format/svg-element.ts';
import { arbitraryDesign } from '../testing/generators/arbitrary-design.ts';
import { countCases } from '../testing/generators/count-cases.ts';
import { ordinaryDesign } from '../testing/generators/ordinary-design.ts';
import { writeDrawio } from './files/drawn/drawio.ts';
import { preparePictureExport } from './files/drawn/prepare-picture-export.ts';
import { prepareMermaidExport } from './files/job.ts';
import type { Painter } from './files/painter.ts';
import { renderMessage } from '../design/model/message.ts';
import { views } from './mermaid/registry.ts';
import { simulateSlide } from './slides/simulate-slide.ts';
import { slidePicture } from './slides/slide-picture.ts';
import { offeredSlides } from './slides/slides.ts';

const options = { language: 'en', theme: 'light', carry: false } as const;
/** Text formats never call the painter. */
const painter = {} as Painter;

/** Every picture, slide and Mermaid text of a design, also with `member` stopped. */
function drawingsOf(index: TopologyIndex, member: string): string[] {
  const stopped = { id: 'stop', steps: [{ action: 'fail' as const, targets: [member] }] };
  const slides = [stopped, ...offeredSlides(index)].map((each) => simulateSlide(index, each));
  const pictures = [undefined, slides[0]].map((played) =>
    preparePictureExport(index, { ...options, played }, painter),
  );
  const diagrams = views.flatMap(({ id }) =>
    (['roles', 'components'] as const).flatMap((detail) =>
      (['host', 'zone'] as const).map((grouping) =>
        prepareMermaidExport(index, id, { ...options, detail, grouping }, painter),
      ),
    ),
  );
  return [
    ...pictures.flatMap((job) => [svgMarkup(job.draw('light')), writeDrawio(job)]),
    ...slides.map((told) =>
      svgMarkup(slidePicture(index, told, { number: 1, of: 1, design: '' }, options)),
    ),
    ...diagrams.flatMap(({ diagram }) => [
      diagram.text,
      diagram.description,
      ...diagram.notes.map((each) => renderMessage(each, 'en')),
    ]),
  ];
}

it('draws no generated name of an etcd member that the canvas does not show', async () => {
  const count = countCases();
  const property = fc.property(fc.oneof(ordinaryDesign, arbitraryDesign), (given) => {
    const components = given.components.map((each, at) =>
      each.kind === 'etcd' ? { ...each, name: `etcd-${7000 + at}` } : each,
    );
    const index = indexTopology({ ...given, components });
    const hidden = index.etcdMembers.filter(({ id, name }) => cardNameOf(index, id) !== name);
    fc.pre(hidden.length > 0);
    count(given);
    const lines = drawingsOf(index, hidden[0]!.id).flatMap((text) => text.split('\n'));
    expect(lines.filter((line) => hidden.some(({ name }) => line.includes(name)))).toEqual([]);
  });
  await fc.assert(property, { numRuns: 20 });
});
