import { zipSync } from 'fflate';
import { fileSlug, uniqueNames } from '../../../format/slug.ts';
import { svgMarkup } from '../../../format/svg-element.ts';
import type { TopologyIndex } from '../../../design/graph/topology-index.ts';
import { renderMessage, type Language, type Message } from '../../../design/model/message.ts';
import { slidePicture } from '../../../picture/slides/slide-picture.ts';
import type { ToldSlide } from '../../../picture/slides/simulate-slide.ts';
import { pictureColours } from '../../../picture/drawn/colours.ts';
import { svgToPng } from '../../platform/drawing/svg-to-png.ts';
import { designTitle } from '../../../picture/design-title.ts';

export interface ExportInput {
  readonly index: TopologyIndex;
  readonly slides: readonly ToldSlide[];
  readonly format: 'svg' | 'png';
  readonly theme: 'light' | 'dark';
  readonly language: Language;
}

export type SlidesExport =
  | { readonly ok: true; readonly zip: Uint8Array<ArrayBuffer>; readonly notes: readonly Message[] }
  | { readonly ok: false; readonly message: Message };

/** File names of the pictures. They are numbered, so that they sort in the order of the slides. */
export function slideFileNames(
  slides: readonly ToldSlide[],
  format: string,
  language: Language,
): readonly string[] {
  const digits = Math.max(2, String(slides.length).length);
  return uniqueNames(
    slides.map(({ title }, at) => {
      const number = String(at + 1).padStart(digits, '0');
      return `${number}-${fileSlug(renderMessage(title, language), 'slide')}`;
    }),
    (name) => fileSlug(name, 'slide'),
  ).map((name) => `${name}.${format}`);
}

/**
 * Exports each slide as a picture, all in one zip.
 * @param onPicture called before each picture with its number, starting at 1
 */
export async function exportSlides(
  { index, slides, format, theme, language }: ExportInput,
  onPicture: (number: number) => void,
): Promise<SlidesExport> {
  const names = slideFileNames(slides, format, language);
  const design = designTitle(index, language);
  const files: Record<string, Uint8Array> = {};
  let notes: readonly Message[] = [];
  for (const [at, told] of slides.entries()) {
    onPicture(at + 1);
    const place = { number: at + 1, of: slides.length, design };
    const picture = svgMarkup(slidePicture(index, told, place, { theme, language }));
    const name = names[at] ?? '';
    if (format === 'svg') files[name] = new TextEncoder().encode(picture);
    else {
      const made = await svgToPng(picture, pictureColours[theme].ground);
      if (!made.ok) return made;
      if (notes.length === 0) notes = made.notes;
      files[name] = new Uint8Array(await made.png.arrayBuffer());
    }
  }
  // Stores PNG files without compression, because they are compressed already.
  const zip = new Uint8Array(zipSync(files, { level: format === 'png' ? 0 : 6 }));
  return { ok: true, zip, notes };
}
