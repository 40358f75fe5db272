import { expect, test } from '@playwright/test';
import * as fc from 'fast-check';
import { indexTopology } from '../../../src/design/graph/topology-index.ts';
import { templateById } from '../../../src/design/model/templates/registry.ts';
import { guideIds, guidePrefix, verdictShapeId } from '../../../src/picture/mermaid/words.ts';
import { loadPanelViews, loadViews } from '../../support/mermaid-views.ts';
import { ordinaryDesign } from '../../../src/testing/generators/ordinary-design.ts';
import { becomeMermaidSite, measureMermaid } from '../../support/measure-mermaid.ts';

/** A page of 830 px, as on GitHub, shrinks Mermaid's letters of 16 px to 11 px at this width. */
const widest = 1_200;

const caption = {
  heading: 'Payments',
  verdict:
    'Fails if zone-a is lost: etcd loses quorum (1 of 3 members left). Survives the loss of any one host.',
};

// Version 13 gets the curves with which `drawMermaid` draws.
for (const [version, settings] of [
  ['11.17.2', ''],
  ['13.0.0', '%%{init: {"flowchart": {"curve": "basis"}}}%%'],
] as const)
  test(`Mermaid ${version} draws the views without lines through boxes, in order and readable`, async ({
    page,
  }) => {
    const { drawViewWithPanelOptions, offeredPanelViews } = await loadPanelViews();
    await becomeMermaidSite(page, version);
    for (const [at, design] of (
      await fc.sample(ordinaryDesign, { seed: 1, numRuns: 16 })
    ).entries()) {
      const index = indexTopology(design);
      const options = {
        language: 'en',
        caption: at % 4 === 3 ? undefined : caption,
        components: false,
        addresses: at % 3 === 0 ? 'all' : 'api',
      } as const;
      for (const view of offeredPanelViews(index)) {
        const { text, shapes } = drawViewWithPanelOptions(index, view, options);
        const drawn = await measureMermaid(
          page,
          text + settings,
          at % 2 === 0 ? 'default' : 'dark',
        );
        expect(drawn.crossings, text).toEqual([]);
        expect(drawn.width, text).toBeLessThanOrEqual(widest);
        expect(drawn.contrast, text).toBeGreaterThanOrEqual(4.5);
        if (text.includes(guideIds.path)) {
          // Each step of the request path is left of the columns, and level with the first host in its colours.
          const boxes = [
            ...text.matchAll(/^ +([\w-]+).*:::(balancer|master|stacked|dbclass)$/gm),
          ].map(([, id, look]) => ({
            isStep: id!.startsWith(guidePrefix),
            look,
            ...drawn.centres[id!]!,
          }));
          const steps = boxes.filter(({ isStep }) => isStep);
          const hosts = boxes.filter(({ isStep }) => !isStep);
          expect(new Set(steps.map(({ look }) => look)), text).toEqual(
            new Set(hosts.map(({ look }) => look)),
          );
          for (const step of steps) {
            const row = hosts.filter(({ look }) => look === step.look);
            expect(step.x, text).toBeLessThan(Math.min(...row.map(({ x }) => x)));
            expect(Math.abs(step.y - Math.min(...row.map(({ y }) => y))), text).toBeLessThan(5);
          }
        }
        if (view === 'failure-domains') {
          // The outermost locations keep their order, and their titles are level.
          const titles = design.failureDomains
            .filter(({ parent }) => parent === undefined)
            .flatMap(
              ({ id }) => [...shapes].find(([, { elements }]) => elements[0] === id)?.[0] ?? [],
            )
            .map((frame) => drawn.centres[`the title of ${frame}`]!)
            .slice(0, 3);
          expect(titles, text).toEqual(titles.toSorted((a, b) => a.x - b.x));
          for (const { y } of titles) expect(Math.abs(y - titles[0]!.y), text).toBeLessThan(3);
        }
        if (view !== 'cluster') continue;
        // The masters keep the order of the text.
        const centres = [...text.matchAll(/^ +([\w-]+)\(.*?:::master\b/gm)].map(
          ([, shape]) => drawn.centres[shape!]!,
        );
        expect(centres, text).toHaveLength(index.controlPlanes.length);
        expect(centres, text).toEqual(
          centres.toSorted((a, b) => Math.round(a.y - b.y) || a.x - b.x),
        );
      }
    }
  });

for (const version of ['10.9.8', '11.17.2', '12.4.1', '13.0.0']) {
  test(`Mermaid ${version} draws each layer as a row, and the verdict below`, async ({ page }) => {
    const { drawView } = await loadViews();
    await becomeMermaidSite(page, version);
    for (const template of ['bad-two-zones-2-1', 'external-5-5-3-zones', 'lb-on-masters']) {
      const index = indexTopology(templateById(template)!.build());
      const { text, shapes } = drawView(index, 'cluster', { caption });
      for (const theme of ['default', 'dark'] as const) {
        const drawn = await measureMermaid(page, text, theme);
        expect(drawn.crossings, text).toEqual([]);
        expect(drawn.contrast, text).toBeGreaterThanOrEqual(4.5);
        expect(drawn.width, text).toBeLessThanOrEqual(widest);
        expect(drawn.height, text).toBeLessThanOrEqual(1_000);
        let above = drawn.centres['clients']!.y;
        for (const layer of [index.loadBalancers, index.controlPlanes, index.etcdMembers]) {
          const heights = [...shapes]
            .filter(([, { elements }]) => layer.some(({ id }) => elements.includes(id)))
            .map(([shape]) => drawn.centres[shape]!.y);
          expect(heights).toHaveLength(layer.length);
          expect(Math.max(...heights) - Math.min(...heights), text).toBeLessThan(5);
          expect(heights[0], text).toBeGreaterThan(above);
          above = heights[0]!;
        }
        expect(drawn.centres[verdictShapeId]!.y, text).toBeGreaterThan(above);
      }
    }
  });
}

test('Mermaid 10 draws every view', async ({ page }) => {
  const { drawViewWithPanelOptions, offeredPanelViews } = await loadPanelViews();
  await becomeMermaidSite(page, '10.9.8');
  for (const template of ['stacked-3-zones', 'two-sites-witness']) {
    const index = indexTopology(templateById(template)!.build());
    for (const view of offeredPanelViews(index)) {
      const options = { language: 'en', caption, components: false } as const;
      const { text } = drawViewWithPanelOptions(index, view, options);
      const drawn = await measureMermaid(page, text, 'dark');
      expect(drawn.crossings, text).toEqual([]);
      expect(drawn.contrast, text).toBeGreaterThanOrEqual(4.5);
    }
  }
});

test('the measure finds a line through a box', async ({ page }) => {
  await becomeMermaidSite(page, '11.17.2');
  const text = 'flowchart LR\n a[balancer one] & b[balancer two] ---> c & d & e & f & g';
  expect((await measureMermaid(page, text, 'default')).crossings).not.toEqual([]);
});
