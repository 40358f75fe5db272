// @vitest-environment jsdom
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { arbitraryDesign } from '../../../testing/generators/arbitrary-design.ts';
import { hostileDesign, quickPainter } from '../../../testing/outputs/doc-job.ts';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import { templateById } from '../../../design/model/templates/registry.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { writeDrawio } from './drawio.ts';
import { preparePictureExport } from './prepare-picture-export.ts';

function cellsOf(design: Topology) {
  const job = preparePictureExport(
    indexTopology(design),
    { language: 'en', theme: 'light', carry: true },
    quickPainter,
  );
  const file = new DOMParser().parseFromString(writeDrawio(job), 'text/xml');
  expect(file.querySelector('parsererror')).toBeNull();
  const cells = new Map(Array.from(file.querySelectorAll('root > *'), (cell) => [cell.id, cell]));
  const labelOf = (cell: Element | undefined): HTMLElement =>
    new DOMParser().parseFromString(cell?.getAttribute('value') ?? '', 'text/html').body;
  const nameAt = (cell: Element, end: string): string => {
    const label = labelOf(cells.get(cell.getAttribute(end) ?? ''));
    return (label.querySelector('b') ?? label).textContent;
  };
  return { cells, labelOf, nameAt };
}

it('has hosts inside their zones, and lines attached to them', () => {
  const { cells, nameAt } = cellsOf(templateById('stacked-3-zones')!.build());
  const pairs = (a: string, b: string) =>
    Array.from(cells.values(), (cell) => `${nameAt(cell, a)} > ${nameAt(cell, b)}`);
  expect(pairs('parent', 'id')).toEqual(
    expect.arrayContaining(['zone-b > master-2', 'master-2 > etcd']),
  );
  expect(pairs('source', 'target')).toEqual(
    expect.arrayContaining(['api-vip > lb-2', 'lb-2 > master-3', 'etcd > etcd']),
  );
});

it('shows names as text, although labels are HTML', () => {
  const { cells, labelOf } = cellsOf(hostileDesign);
  const labels = Array.from(cells.values(), labelOf);
  expect(labels.flatMap((label) => [...label.querySelectorAll(':not(b, br, span)')])).toEqual([]);
  expect(labels.map(({ textContent }) => textContent).join()).toContain('<script>');
});

it('refers only to cells that exist, in any design', async () => {
  await fc.assert(
    fc.property(arbitraryDesign, (design) => {
      const { cells } = cellsOf(design);
      const named = [...cells.values()].flatMap((cell) =>
        ['parent', 'source', 'target'].flatMap((end) => cell.getAttribute(end) ?? []),
      );
      expect(named.filter((id) => !cells.has(id))).toEqual([]);
    }),
    { numRuns: 20 },
  );
});
