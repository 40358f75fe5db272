import { svgMarkup, type SvgElement } from '../../../format/svg-element.ts';
import type { DocFile } from '../doc-format.ts';
import type { Painter } from '../painter.ts';
import { pixelScale } from '../pixel-scale.ts';
import { finishPdf, type PdfFacts } from './finish-pdf.ts';
import { addPicturePage, point } from './picture-page.ts';
import { tagAsFigure } from './tag-as-figure.ts';

const nothing = 'rgba(0,0,0,0)';
/** Sharp on paper. */
const usualScale = 4;
/** Some 30 bytes of memory each while the page is made. */
const mostPixels = 16_000_000;

export interface PdfJob extends PdfFacts {
  readonly picture: SvgElement;
  /** For people who cannot see the picture. */
  readonly description: string;
  /** Pixels for each unit of the picture, for names that the fonts of the PDF lack. */
  readonly scale?: number | undefined;
  readonly painter: Pick<Painter, 'png' | 'fonts'>;
}

/**
 * Writes a PDF with one page of the size of the picture. Text is text and lines are lines. Names
 * that the embedded fonts lack are pixels, and can still be found and copied.
 * @throws PictureError if these cannot be drawn
 */
export async function writePdf({ picture, scale, painter, ...facts }: PdfJob): Promise<DocFile> {
  const [lib, { fontReader }, files] = await Promise.all([
    import('pdf-lib'),
    import('./font-reader.ts'),
    painter.fonts(),
  ]);
  // No dates: the same design gives the same bytes.
  const pdf = await lib.PDFDocument.create({ updateMetadata: false });
  pdf.registerFontkit(fontReader);
  // Without ligatures, each letter can be searched. Six capitals before a name mark a subset.
  const options = { subset: true, features: { liga: false } };
  const fonts = {
    regular: await pdf.embedFont(files.regular, { ...options, customName: 'QUORAT+Arimo-Regular' }),
    bold: await pdf.embedFont(files.bold, { ...options, customName: 'QUORAT+Arimo-Bold' }),
  };
  const { page, unwritten } = addPicturePage(lib, pdf, picture, fonts);
  const finish = (): ReturnType<typeof finishPdf> => {
    tagAsFigure(lib, pdf, page, `${facts.title}. ${facts.description}`);
    return finishPdf(pdf, facts);
  };
  if (unwritten.length === 0) return { content: await finish(), notes: [] };
  const { width, height } = page.getSize();
  // The texts are placed on the page, which begins at 0.
  const viewBox = `0 0 ${width / point} ${height / point}`;
  const texts = svgMarkup({
    ...picture,
    attributes: { ...picture.attributes, viewBox },
    children: unwritten,
  });
  const fitting = pixelScale(texts, scale ?? usualScale, mostPixels);
  const painted = await painter.png(texts, nothing, fitting.scale);
  page.drawImage(await pdf.embedPng(painted.bytes), { x: 0, y: 0, width, height });
  return { content: await finish(), notes: painted.notes };
}
