import {
  PDFArray,
  PDFDict,
  PDFDocument,
  PDFName,
  PDFRawStream,
  decodePDFRawStream,
} from '@cantoo/pdf-lib';
import { expect, it } from 'vitest';
import { hostileDesign, quickPainter } from '../../../testing/outputs/doc-job.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { explainScenario } from '../../../verdict/analysis/scenario/explain-scenario.ts';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import { readPictureFile } from '../../../import/open/picture-file.ts';
import { parseSvg } from '../../../format/svg-tree.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { readFont } from '../pdf/font-reader.ts';
import {
  preparePictureExport,
  type DrawnJob,
  type DrawnOptions,
} from './prepare-picture-export.ts';
import { drawnFormats, exportPictureAs } from './write-drawn.ts';

const pictureJobOf = (design: Topology, options: Partial<DrawnOptions> = {}): DrawnJob =>
  preparePictureExport(
    indexTopology(design),
    { language: 'en', theme: 'light', carry: true, ...options },
    quickPainter,
  );

it.each(drawnFormats)('%s opens as the same design, and is always the same', async (format) => {
  const { content, notes } = await exportPictureAs(format, pictureJobOf(hostileDesign));
  expect(notes).toEqual([]);
  expect((await exportPictureAs(format, pictureJobOf(hostileDesign))).content).toEqual(content);
  const bytes = Uint8Array.from(Buffer.from(content as Uint8Array));
  expect(readPictureFile(bytes, `x.${format}`)).toMatchObject([
    { ok: true, topology: hostileDesign },
  ]);
  const bare = await exportPictureAs(format, pictureJobOf(hostileDesign, { carry: false }));
  expect(Buffer.from(bare.content as Uint8Array).toString('latin1')).not.toContain('quorate1:');
});

it('is SVG that any reader can parse, without anything that runs or loads', async () => {
  for (const theme of ['light', 'dark', 'both'] as const) {
    const { content } = await exportPictureAs('svg', pictureJobOf(hostileDesign, { theme }));
    expect(parseSvg(content.toString())).toBeDefined();
    expect(content.toString()).not.toMatch(/<(?:script|img|image|a|foreignObject)\b|\son\w+=/i);
  }
});

it('says in a simulation what is left', () => {
  const design = topology().loadBalancers(2).stacked(3).vip('10.0.0.100').build();
  expect(pictureJobOf(design).verdict).toBe('Survives the loss of any one host.');
  const lost = { failed: ['host-m1'] };
  const played = { scenario: lost, report: explainScenario(indexTopology(design), lost) };
  expect(pictureJobOf(design, { played }).shown).toMatchObject({
    heading: 'The API stays up',
    tone: 'green',
  });
  const after = (...failed: string[]): string => {
    const scenario = { failed };
    const report = explainScenario(indexTopology(design), scenario);
    return pictureJobOf(design, { played: { scenario, report } }).verdict;
  };
  expect(after('host-m1')).toBe(
    'master-1 is lost. Requests hang for up to 10 s. Until master-1 recovers, one more failure could take the API down.',
  );
  expect(after('host-m1', 'host-m2')).toMatch(
    /are lost\. The API comes back when one of them recovers/,
  );
});

/** The content of the first page of a PDF, as its operators. */
async function pdfOperatorsOf(content: string | Uint8Array): Promise<string> {
  const pdf = await PDFDocument.load(content);
  const streams = pdf.getPage(0).node.Contents();
  const refs = streams instanceof PDFArray ? streams.asArray() : [];
  return refs
    .map((ref) => pdf.context.lookup(ref))
    .flatMap((stream) => (stream instanceof PDFRawStream ? [stream] : []))
    .map((stream) => Buffer.from(decodePDFRawStream(stream).decode()).toString('latin1'))
    .join('\n');
}

it('has a title in an empty design without a name', () => {
  expect(pictureJobOf(topology('').build())).toMatchObject({ title: 'Control plane', verdict: '' });
});

it('has text and lines in PDF, and pixels only for names that its fonts lack', async () => {
  const design = topology().zones(2).stacked(2).kubeVip('10.0.0.100').build();
  const plain = await exportPictureAs('pdf', pictureJobOf(design));
  const operators = await pdfOperatorsOf(plain.content);
  expect(operators).toMatch(/<[\dA-F]{32}> Tj/i);
  expect(operators).not.toMatch(/\bDo\b/);

  for (const host of design.hosts) host.name = `主机 ${host.name}`;
  const chinese = await exportPictureAs('pdf', pictureJobOf(design));
  expect(await pdfOperatorsOf(chinese.content)).toMatch(/\bDo\b/);
  const pdf = await PDFDocument.load(chinese.content);
  const fonts = pdf.getPage(0).node.Resources()?.lookup(PDFName.of('Font'));
  expect(fonts?.toString()).toContain('/Hidden0');
});

it('has its fonts in the PDF, with whole glyphs', async () => {
  const design = topology().zones(2).stacked(2).kubeVip('10.0.0.100').build();
  const { context } = await PDFDocument.load(
    (await exportPictureAs('pdf', pictureJobOf(design))).content,
  );
  const embedded = context.enumerateIndirectObjects().flatMap(([, object]) => {
    const file = object instanceof PDFDict ? object.lookup(PDFName.of('FontFile2')) : undefined;
    return file instanceof PDFRawStream ? [readFont(decodePDFRawStream(file).decode())] : [];
  });
  expect(embedded).toHaveLength(2);
  const shapes = embedded.flatMap((font) =>
    Array.from({ length: font.numGlyphs }, (_, id) => font.getGlyph(id).path.toSVG()),
  );
  const { bold } = await quickPainter.fonts();
  const wanted = readFont(bold)
    .glyphsForString('master-12')
    .map(({ path }) => path.toSVG());
  expect(shapes).toEqual(expect.arrayContaining(wanted));
});
