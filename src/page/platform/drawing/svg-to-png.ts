import { localizedTexts, message, type Message } from '../../../design/model/message.ts';
import {
  charactersToCheck,
  isMissingGlyph,
  missingGlyphNotes,
} from '../../../picture/files/missing-glyphs.ts';
import { fittingScale, svgSize, type PictureSize } from '../../../picture/files/picture-size.ts';

export type PngResult =
  | { readonly ok: true; readonly png: Blob; readonly notes: readonly Message[] }
  | { readonly ok: false; readonly message: Message };

const texts = localizedTexts({
  failed: 'The PNG could not be created. Download the picture as SVG instead.',
});

/**
 * Converts an SVG to a PNG with a solid background. A picture too large for a canvas is scaled
 * down.
 * @param scale pixels per unit of the SVG
 * @param background CSS colour
 */
export async function svgToPng(svg: string, background: string, scale = 2): Promise<PngResult> {
  const failed: PngResult = { ok: false, message: message(texts.failed) };
  const size = svgSize(svg);
  if (size === undefined) return failed;
  const { width, height } = size;
  const fit = fittingScale(size, scale);
  const url = URL.createObjectURL(new Blob([withRootSize(svg, size)], { type: 'image/svg+xml' }));
  try {
    const image = new Image();
    image.src = url;
    await image.decode();
    const canvas = document.createElement('canvas');
    canvas.width = Math.max(1, Math.round(width * fit));
    canvas.height = Math.max(1, Math.round(height * fit));
    const context = canvas.getContext('2d');
    if (context === null) return failed;
    context.fillStyle = background;
    context.fillRect(0, 0, canvas.width, canvas.height);
    context.drawImage(image, 0, 0, canvas.width, canvas.height);
    const png = await new Promise<Blob | null>((resolve) => canvas.toBlob(resolve, 'image/png'));
    if (png === null) return failed;
    return { ok: true, png, notes: missingGlyphNotes(undrawableCharacters(svg)) };
  } catch {
    return failed;
  } finally {
    URL.revokeObjectURL(url);
  }
}

/**
 * The characters that the browser draws like a code point that no font has. It misses them in a
 * browser that writes the code into each box, as Firefox does.
 */
function undrawableCharacters(svg: string): string[] {
  const characters = charactersToCheck(svg);
  if (characters.length === 0) return [];
  const side = 32;
  const context = new OffscreenCanvas(side, side).getContext('2d', { willReadFrequently: true });
  if (context === null) return [];
  context.font = '20px sans-serif';
  const pixelsOf = (character: string): Uint8ClampedArray => {
    context.clearRect(0, 0, side, side);
    context.fillText(character, 4, 24);
    return context.getImageData(0, 0, side, side).data;
  };
  const box = pixelsOf('\u{b0000}');
  return characters.filter((character) => isMissingGlyph(pixelsOf(character), box));
}

/** Sets width and height on the root element. Firefox draws nothing on a canvas without them. */
function withRootSize(svg: string, { width, height }: PictureSize): string {
  return svg.replace(/<svg\b([^>]*)>/, (_, attributes: string) => {
    const kept = attributes.replace(/\s(?:width|height)="[^"]*"/g, '');
    return `<svg${kept} width="${width}" height="${height}">`;
  });
}
