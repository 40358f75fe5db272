import crc32 from 'crc-32';
import { strFromU8, strToU8 } from 'fflate';

const signature = [0x89, 0x50, 0x4e, 0x47, 0x0d, 0x0a, 0x1a, 0x0a];
/** Bytes of a chunk without its data: length, type and checksum. */
const frame = 12;

/** Whether the bytes begin as a PNG does. */
export function isPng(bytes: Uint8Array): boolean {
  return signature.every((byte, at) => bytes[at] === byte);
}

/**
 * Adds a text to a PNG, as an uncompressed iTXt chunk (PNG, third edition, 11.3.3.4) after the
 * header. Data that is not a PNG is returned unchanged.
 * @param keyword Latin letters, 1 to 79
 */
export function withPngText(
  png: Uint8Array,
  keyword: string,
  text: string,
): Uint8Array<ArrayBuffer> {
  // The five zeros: end of the keyword, compression flag, compression method, empty language, empty
  // translated keyword.
  return insertPngChunk(png, 'iTXt', [...strToU8(keyword), 0, 0, 0, 0, 0, ...strToU8(text)]);
}

/** CSS pixels per metre, at 96 dpi. */
const pixelsOfMetre = 96 / 0.0254;

/**
 * Writes the pixel density into a PNG (chunk pHYs). Otherwise, word processors show a picture with
 * twice the pixels at twice the size.
 * @param scale pixels of the picture for each CSS pixel
 */
export function withPngDensity(png: Uint8Array, scale: number): Uint8Array<ArrayBuffer> {
  const data = new Uint8Array(9);
  const view = new DataView(data.buffer);
  const density = Math.round(scale * pixelsOfMetre);
  view.setUint32(0, density);
  view.setUint32(4, density);
  data[8] = 1;
  return insertPngChunk(removePngChunk(png, 'pHYs'), 'pHYs', data);
}

/**
 * The `scale` that {@link withPngDensity} wrote. Undefined if the PNG has no density, or has one in
 * another place than directly before its pixels.
 */
export function readPngDensity(png: Uint8Array): number | undefined {
  const head = strFromU8(png.subarray(0, 65_536), true);
  const at = head.search(/pHYs[^]{17}IDAT/);
  if (at < 0) return undefined;
  const density = new DataView(png.buffer, png.byteOffset).getUint32(at + 4);
  return Math.round((density / pixelsOfMetre) * 100) / 100;
}

/**
 * Removes the first chunk of this type. Safari writes its own `pHYs`, and a PNG may have only one.
 */
function removePngChunk(png: Uint8Array, type: string): Uint8Array {
  if (!isPng(png)) return png;
  const view = new DataView(png.buffer, png.byteOffset, png.byteLength);
  for (let at = signature.length; at + frame <= png.length;) {
    const next = at + frame + view.getUint32(at);
    if (String.fromCharCode(...png.subarray(at + 4, at + 8)) === type) {
      const kept = new Uint8Array(png.length - next + at);
      kept.set(png.subarray(0, at), 0);
      kept.set(png.subarray(next), at);
      return kept;
    }
    at = next;
  }
  return png;
}

/** The PNG with a chunk after its header. */
function insertPngChunk(
  png: Uint8Array,
  type: string,
  data: ArrayLike<number>,
): Uint8Array<ArrayBuffer> {
  const whole = Uint8Array.from(png);
  if (!isPng(png)) return whole;
  const chunk = new Uint8Array(frame + data.length);
  const view = new DataView(chunk.buffer);
  view.setUint32(0, data.length);
  chunk.set(strToU8(type), 4);
  chunk.set(data, 8);
  view.setInt32(chunk.length - 4, crc32.buf(chunk.subarray(4, chunk.length - 4)));
  const head = signature.length + frame + 13;
  const result = new Uint8Array(whole.length + chunk.length);
  result.set(whole.subarray(0, head), 0);
  result.set(chunk, head);
  result.set(whole.subarray(head), head + chunk.length);
  return result;
}

/**
 * Returns the text of an uncompressed iTXt or tEXt chunk by its keyword. Undefined if there is
 * none.
 */
export function readPngTextChunk(png: Uint8Array, keyword: string): string | undefined {
  if (!isPng(png)) return undefined;
  const view = new DataView(png.buffer, png.byteOffset, png.byteLength);
  const start = `${keyword}\0`;
  for (let at = signature.length; at + frame <= png.length;) {
    const length = view.getUint32(at);
    const type = String.fromCharCode(...png.subarray(at + 4, at + 8));
    const data = png.subarray(at + 8, at + 8 + length);
    if (type === 'iTXt' || type === 'tEXt') {
      const head = String.fromCharCode(...data.subarray(0, start.length));
      if (head === start) return decodeTextChunk(type, data.subarray(start.length));
    }
    at += frame + length;
  }
  return undefined;
}

function decodeTextChunk(type: 'iTXt' | 'tEXt', rest: Uint8Array): string | undefined {
  if (type === 'tEXt') return strFromU8(rest, true);
  if (rest[0] !== 0) return undefined;
  const language = rest.indexOf(0, 2);
  const translated = rest.indexOf(0, language + 1);
  if (language === -1 || translated === -1) return undefined;
  return strFromU8(rest.subarray(translated + 1));
}
