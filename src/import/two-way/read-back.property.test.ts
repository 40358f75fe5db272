import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { detailLevels, groupings, viewIds } from '../../design/model/topology.ts';
import { prepareMermaidExport } from '../../picture/files/job.ts';
import { docFormats } from '../../picture/files/registry.ts';
import { drawingChecksum, readDesignComment } from '../../picture/mermaid/design-comment.ts';
import { drawView } from '../../picture/mermaid/registry.ts';
import {
  arbitraryDesign,
  arbitrarySoundDesign,
} from '../../testing/generators/arbitrary-design.ts';
import { quickPainter } from '../../testing/outputs/doc-job.ts';
import { importMermaidFile } from '../mermaid/mermaid-file.ts';
import { restoreEmbeddedDesigns } from './read-back.ts';

const exportedText = fc
  .record({
    design: fc.oneof(arbitraryDesign, arbitrarySoundDesign),
    view: fc.constantFrom(...viewIds),
    format: fc.constantFrom('mermaid', 'markdown', 'hugo'),
    options: fc.record({
      language: fc.constantFrom('en', 'zh'),
      detail: fc.constantFrom(...detailLevels),
      grouping: fc.constantFrom(...groupings),
      columns: fc.boolean(),
      noTitle: fc.boolean(),
    }),
  })
  .map(({ design, view, format, options }) => async () => {
    const asked = { ...options, carry: true };
    const job = prepareMermaidExport(indexTopology(design), view, asked, quickPainter);
    const text = (await docFormats[format].write(job)).content.toString();
    const { design: embedded, ...comment } = readDesignComment(text, 'a')!;
    if (!embedded.ok) throw new Error('The embedded design is unreadable.');
    return { text, embedded: embedded.topology, ...comment };
  });

async function openText(text: string) {
  const read = await importMermaidFile(text, 'a.md');
  return (await restoreEmbeddedDesigns(text, read))[0]!;
}

const runs = { numRuns: 40, endOnFailure: true };

/** The text as a version sees it that draws the design differently. */
const ofOtherVersion = (text: string): string => text.replace(/(?<=-drawn:)\w+/, 'other');

it('reproduces the drawing of each text that it writes', () =>
  fc.assert(
    fc.property(exportedText, async (write) => {
      const { embedded, drawn, checksums } = await write();
      const again = drawView(indexTopology(embedded), drawn!.view, drawn!.options);
      expect(drawingChecksum(again.text)).toBe(checksums?.drawing);
    }),
    runs,
  ));

it('opens a text of another version while it is unedited, and refuses any edit', () =>
  fc.assert(
    fc.property(exportedText, async (write) => {
      const { text, embedded } = await write();
      const copied = ofOtherVersion(text).replaceAll('\n', ' \r\n');
      const { result } = await openText(copied);
      expect([result.design?.topology, result.design?.notes]).toEqual([embedded, []]);
      const edited = await openText(copied.replace(/^flowchart .*/m, '$&\nmine'));
      expect([edited.result.design, edited.needsChoice]).toEqual([undefined, expect.anything()]);
    }),
    runs,
  ));

it('refuses no unedited text that has no checksums', () =>
  fc.assert(
    fc.property(exportedText, async (write) => {
      const { text, embedded } = await write();
      const old = text.replace(/^.*-drawn:.*\n/m, '').replace(/(?<=-view:[\w-]+,)\w+/, 'other');
      const { result, needsChoice } = await openText(old);
      expect(needsChoice).toBeUndefined();
      expect(result.design?.topology).toEqual(embedded);
    }),
    runs,
  ));
