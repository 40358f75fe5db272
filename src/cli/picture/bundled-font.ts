import { readFile } from 'node:fs/promises';
import { fontFilePath } from './font-file.ts';

/** The default font of a PNG. It is bundled, so pictures are the same on every computer. */
export const bundledFont = 'DejaVu Sans';

/** Path of the file with {@link bundledFont}. */
export function bundledFontFile(): string {
  return fontFilePath('dejavu-fonts-ttf/ttf/DejaVuSans.ttf');
}

/** Returns a test for whether {@link bundledFont} has a glyph for every character of a text. */
export async function loadFontCoverage(): Promise<(text: string) => boolean> {
  const { readFont } = await import('../../picture/files/pdf/font-reader.ts');
  const font = readFont(await readFile(bundledFontFile()));
  return (text) =>
    [...text.replace(/\s/gu, '')].every((character) =>
      font.hasGlyphForCodePoint(character.codePointAt(0) ?? 0),
    );
}
