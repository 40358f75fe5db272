import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { indexTopology } from '../design/graph/topology-index.ts';
import { templates } from '../design/model/templates/registry.ts';
import { offeredSlides } from '../picture/slides/slides.ts';
import { twoRoomsAndOffice } from '../testing/designs/two-rooms.ts';
import { arbitrarySoundDesign } from '../testing/generators/arbitrary-design.ts';
import { withStorageAndLines } from '../testing/generators/arbitrary-sharing.ts';
import { countCases } from '../testing/generators/count-cases.ts';
import { inEnglish } from '../testing/verdict/tell-scenario.ts';
import { harmOf, linksToCut, sidesOfCut } from '../verdict/analysis/scenario/cut-links.ts';
import { failuresToSimulate } from '../verdict/analysis/scenario/what-ifs.ts';
import { printMarkdown } from './blocks/print-markdown.ts';
import { designSummaryPage } from './design-summary-page.ts';

const designs = withStorageAndLines(
  fc.oneof(
    arbitrarySoundDesign,
    fc.constant(twoRoomsAndOffice()),
    fc.constantFrom(...templates).map(({ build }) => build()),
  ),
);

it('names the same worst link on the button, on the slide and in the review', async () => {
  const count = countCases(5);
  await fc.assert(
    fc.property(designs, (design) => {
      const index = indexTopology(design);
      const button = failuresToSimulate(index).find(({ link }) => link !== undefined);
      fc.pre(button?.link !== undefined);
      const slide = offeredSlides(index).find(({ id }) => id === 'suggested:cut');
      expect(slide?.steps).toEqual([{ action: 'cut', targets: button.link }]);
      const harms = linksToCut(index).flatMap((link) =>
        link.map((leader) => harmOf(sidesOfCut(index, link, leader))),
      );
      expect(harmOf(sidesOfCut(index, button.link))).toBe(Math.max(...harms));
      const review = printMarkdown(designSummaryPage(index, 'en').tables, 'en');
      // A design that does not work has no table.
      fc.pre(review.includes('If this is lost'));
      count(design);
      expect(/^\| (Link .*?) \|/m.exec(review)?.[1]).toBe(inEnglish(button.name));
    }),
    { numRuns: 25 },
  );
});
