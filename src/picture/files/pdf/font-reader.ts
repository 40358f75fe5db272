import { create, registerFormat, type Font } from 'fontkit/core';
import { TTFFont } from 'fontkit/formats/TTFFont';
import type { PDFDocument } from 'pdf-lib';

registerFormat(TTFFont);

export function readFont(file: Uint8Array): Font {
  return create(file) as Font;
}

/**
 * Adapts the current fontkit to pdf-lib, whose own old copy damages the glyphs in a subset of
 * Arimo. The current one returns a subset as bytes, but pdf-lib expects a stream.
 */
export const fontReader = {
  create(file: Uint8Array): unknown {
    const font = readFont(file);
    const subset = font.createSubset();
    const stream = {
      on(event: string, listener: (bytes?: Uint8Array) => void) {
        if (event === 'data') listener(subset.encode());
        if (event === 'end') listener();
        return stream;
      },
    };
    font.createSubset = () => Object.assign(subset, { encodeStream: () => stream });
    return font;
  },
} as Parameters<PDFDocument['registerFontkit']>[0];
