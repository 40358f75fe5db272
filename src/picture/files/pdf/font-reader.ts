import { create, registerFormat, type Font } from 'fontkit/core';
import { TTFFont } from 'fontkit/formats/TTFFont';

registerFormat(TTFFont);

export function readFont(file: Uint8Array): Font {
  return create(file) as Font;
}
