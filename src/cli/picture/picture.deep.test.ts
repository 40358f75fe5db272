import { describe, expect, it } from 'vitest';
import { hostileDesign } from '../../testing/outputs/doc-job.ts';
import { topology } from '../../testing/topology-builder.ts';
import { viewIds } from '../../picture/mermaid/view.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { isPng } from '../../format/png-text.ts';
import { renderMessage } from '../../design/model/message.ts';
import { readPictureFile } from '../../import/open/picture-file.ts';
import { prepareMermaidExport } from '../../picture/files/job.ts';
import { svgSize } from '../../picture/files/picture-size.ts';
import { docFormats } from '../../picture/files/registry.ts';
import { loadFontCoverage } from './bundled-font.ts';
import { painter } from './painter.ts';

it('knows which characters the bundled font has', async () => {
  const covers = await loadFontCoverage();
  expect([covers('é Ω ж'), covers('中')]).toEqual([true, false]);
});

describe('a picture made without a browser', () => {
  it('contains every view, with readable text and nothing executable', async () => {
    const design = topology().zones(3).loadBalancers(2).stacked(3).vip('10.0.0.100').build();
    for (const view of viewIds) {
      const job = prepareMermaidExport(
        indexTopology(design),
        view,
        { carry: true, theme: 'both' },
        painter,
      );
      const { content } = await docFormats.svg.write(job);
      const svg = content.toString();
      expect(svg).toContain('<text');
      expect(svg).not.toMatch(/NaN|Infinity|undefined|<script|<foreignObject|\son\w+=/i);
      const { width, height } = svgSize(svg) ?? { width: 0, height: 0 };
      expect(Math.min(width, height)).toBeGreaterThan(50);
      expect(Math.max(width, height)).toBeLessThan(5_000);
    }
  });

  it('of an external etcd cluster fits a page, with the members in order', async () => {
    const design = topology().zones(3).loadBalancers(2).controlPlanes(3).externalEtcd(3);
    const job = prepareMermaidExport(
      indexTopology(design.build()),
      'cluster',
      { carry: false },
      painter,
    );
    const svg = (await docFormats.svg.write(job)).content.toString();
    expect(svgSize(svg)?.width).toBeLessThan(1_000);
    const members = [
      ...svg.matchAll(
        /<g transform="translate\((\S+)[^>]*>\n(?:<path [^>]*>\n)+<text [^>]*>(etcd-\d)</g,
      ),
    ].toSorted((a, b) => Number(a[1]) - Number(b[1]));
    expect(members.map(([, , name]) => name)).toEqual(['etcd-1', 'etcd-2', 'etcd-3']);
  });

  it('runs nothing from names, and is the same each time', async () => {
    const job = prepareMermaidExport(
      indexTopology(hostileDesign),
      'cluster',
      { carry: false },
      painter,
    );
    const [one, two] = [await docFormats.svg.write(job), await docFormats.svg.write(job)];
    expect(one.content).toBe(two.content);
    expect(one.content.toString()).not.toMatch(/<(?:script|img|a|foreignObject)\b/i);
  });

  it('can be a PNG of the requested size or a PDF, and opens again', async () => {
    const design = topology().stacked(1).build();
    const job = prepareMermaidExport(
      indexTopology(design),
      'etcd',
      { carry: true, scale: 3 },
      painter,
    );
    const { content: svg } = await docFormats.svg.write(job);
    const { width = 0, height = 0 } = svgSize(svg.toString()) ?? {};
    const png = Buffer.from((await docFormats.png.write(job)).content as Uint8Array);
    expect(Math.abs(png.readUInt32BE(16) - width * 3)).toBeLessThanOrEqual(3);
    expect(Math.abs(png.readUInt32BE(20) - height * 3)).toBeLessThanOrEqual(3);
    const pdf = Buffer.from((await docFormats.pdf.write(job)).content as Uint8Array);
    expect(pdf.subarray(0, 5).toString()).toBe('%PDF-');
    for (const bytes of [png, pdf]) {
      expect(readPictureFile(Uint8Array.from(bytes), 'x')).toMatchObject([
        { ok: true, topology: design },
      ]);
    }
  });
});

it('names a character that no font has, and draws the picture without it', async () => {
  // An unassigned code point, which no font can draw.
  const nowhere = String.fromCodePoint(0xb_00_00);
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 50 20"><text y="15">a${nowhere}</text></svg>`;
  const { bytes, notes } = await painter.png(svg, '#fff', 1);
  expect(isPng(bytes)).toBe(true);
  expect(notes.map((note) => renderMessage(note, 'en')).join()).toContain(
    `The picture cannot show “${nowhere}”, because no usable font contains this character.`,
  );
});
