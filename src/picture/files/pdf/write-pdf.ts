import { svgMarkup, type SvgElement } from '../../../format/svg-element.ts';
import type { DocFile } from '../doc-format.ts';
import type { Painter } from '../painter.ts';
import { pixelScale } from '../pixel-scale.ts';
import { finishPdf, type PdfFacts } from './finish-pdf.ts';
import { addPicturePage, point } from './picture-page.ts';
import { tagAsFigure } from './tag-as-figure.ts';

const transparent = 'rgba(0,0,0,0)';
/** Pixels per unit for text that is drawn as an image, enough to be sharp in print. */
const usualScale = 4;
/**
 * The size limit of the text image. Each pixel takes about 30 bytes of memory while the PDF is
 * built.
 */
const mostPixels = 16_000_000;

export interface PdfJob extends PdfFacts {
  readonly picture: SvgElement;
  /** Alternative text for screen readers. */
  readonly description: string;
  /** Pixels for each unit of the picture, for names that the fonts of the PDF lack. */
  readonly scale?: number | undefined;
  readonly painter: Painter;
}

/**
 * Writes a one-page vector PDF of the size of the picture. Texts with characters that the embedded
 * fonts lack become an image, but can still be searched and copied.
 * @throws PictureError if that image cannot be drawn
 */
export async function writePdf({ picture, scale, painter, ...facts }: PdfJob): Promise<DocFile> {
  const [lib, { readFont }, files] = await Promise.all([
    import('@cantoo/pdf-lib'),
    import('./font-reader.ts'),
    painter.fonts(),
  ]);
  // No dates: the same design gives the same bytes.
  const pdf = await lib.PDFDocument.create({ updateMetadata: false });
  pdf.registerFontkit({ create: readFont });
  // Turn ligatures off, so that each letter can be searched. `QUORAT+` is the six-letter prefix by
  // which PDF marks a font subset.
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
  // The `unwritten` texts are in page coordinates, so the `viewBox` starts at 0.
  const viewBox = `0 0 ${width / point} ${height / point}`;
  const texts = svgMarkup({
    ...picture,
    attributes: { ...picture.attributes, viewBox },
    children: unwritten,
  });
  const fitting = pixelScale(texts, scale ?? usualScale, mostPixels);
  const painted = await painter.png(texts, transparent, fitting.scale);
  page.drawImage(await pdf.embedPng(painted.bytes), { x: 0, y: 0, width, height });
  return { content: await finish(), notes: painted.notes };
}
