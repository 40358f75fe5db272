import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { isPng, readPngTextChunk, withPngDensity, withPngText } from './png-text.ts';

/** One transparent pixel, as an encoder wrote it. */
const pixel = Uint8Array.from(
  Buffer.from(
    'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==',
    'base64',
  ),
);

it('returns the text that was added to the picture', async () => {
  await fc.assert(
    fc.property(fc.string({ unit: 'binary' }), (text) => {
      const png = withPngText(pixel, 'Quorate', text);
      expect(readPngTextChunk(png, 'Quorate')).toBe(
        new TextDecoder().decode(new TextEncoder().encode(text)),
      );
      expect(readPngTextChunk(png, 'Other')).toBeUndefined();
    }),
  );
});

it('writes the chunk that the standard describes, after the header', () => {
  const png = withPngText(pixel, 'Quorate', 'x');
  const chunk = Buffer.from(png.subarray(33, 33 + 12 + 13));
  expect(chunk.readUInt32BE(0)).toBe(13);
  expect(chunk.subarray(4, 21).toString('latin1')).toBe('iTXtQuorate\0\0\0\0\0x');
  // The sample's IHDR chunk has its known CRC.
  expect(Buffer.from(pixel).readUInt32BE(29)).toBe(0x1f_15_c4_89);
  const zlib = Buffer.from(withPngText(pixel, 'IHDR', '')).subarray(33);
  expect(zlib.readUInt32BE(0)).toBe(9);
});

it('writes once how large the picture is to be shown', () => {
  const once = withPngDensity(pixel, 1);
  const twice = withPngDensity(once, 2);
  const chunk = Buffer.from(twice.subarray(33, 33 + 12 + 9));
  expect(chunk.subarray(4, 8).toString('latin1')).toBe('pHYs');
  // 7559 pixels per metre are 192 dpi.
  expect([chunk.readUInt32BE(8), chunk.readUInt32BE(12), chunk[16]]).toEqual([7559, 7559, 1]);
  expect(twice.length).toBe(once.length);
  expect(twice.subarray(54)).toEqual(pixel.subarray(33));
});

it('detects files that are not PNG, and handles damaged ones', async () => {
  expect(isPng(new Uint8Array())).toBe(false);
  expect(withPngText(Uint8Array.of(1, 2), 'Quorate', 'x')).toEqual(Uint8Array.of(1, 2));
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 200 }), (bytes) => {
      const broken = Uint8Array.from([...pixel.subarray(0, 8), ...bytes]);
      expect(() => readPngTextChunk(broken, 'Quorate')).not.toThrow();
    }),
  );
});
