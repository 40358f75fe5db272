import { expect, test } from '@playwright/test';
import fc from 'fast-check';
import { indexTopology } from '../../../src/design/graph/topology-index.ts';
import { drawViewWithPanelOptions, offeredViews } from '../../../src/picture/mermaid/short-view.ts';
import { ordinaryDesign } from '../../../src/testing/ordinary-design.ts';
import { becomeMermaidSite, measureMermaid } from '../../support/measure-mermaid.ts';

/** A page of 830 px, as on GitHub, shrinks Mermaid's letters of 16 px to 11 px at this width. */
const widest = 1_200;

test('a site draws the views without lines through boxes, in order and readable', async ({
  page,
}) => {
  await becomeMermaidSite(page);
  for (const [at, design] of fc.sample(ordinaryDesign, { seed: 1, numRuns: 16 }).entries()) {
    const index = indexTopology(design);
    const options = {
      language: 'en',
      components: false,
      addresses: at % 3 === 0 ? 'all' : 'api',
    } as const;
    for (const view of offeredViews(index)) {
      const { text, shapes } = drawViewWithPanelOptions(index, view, options);
      const drawn = await measureMermaid(page, text, at % 2 === 0 ? 'default' : 'dark');
      expect(drawn.crossings, text).toEqual([]);
      expect(drawn.width, text).toBeLessThanOrEqual(widest);
      expect(drawn.contrast, text).toBeGreaterThanOrEqual(4.5);
      if (view !== 'cluster') continue;
      const place = ({ failureDomain }: (typeof design.hosts)[number]): number =>
        design.failureDomains.findIndex(({ id }) => id === failureDomain);
      const centres = design.hosts
        .filter(({ id }) => index.controlPlanes.some(({ host }) => host === id))
        .toSorted((a, b) => place(a) - place(b))
        .map(({ id }) => [...shapes].find(([, { elements }]) => elements[0] === id)![0])
        .map((shape) => drawn.centres[shape]!);
      expect(centres, text).toEqual(centres.toSorted((a, b) => Math.round(a.y - b.y) || a.x - b.x));
    }
  }
});

test('the measure finds a line through a box', async ({ page }) => {
  await becomeMermaidSite(page);
  const text = 'flowchart LR\n a[balancer one] & b[balancer two] ---> c & d & e & f & g';
  expect((await measureMermaid(page, text, 'default')).crossings).not.toEqual([]);
});
