import { Inflate, type FlateStreamHandler } from 'fflate';

/**
 * Number of compressed bytes to unpack at a time. DEFLATE expands about 1,000 times at most, so one
 * slice gives up to 4 MB.
 */
export const slice = 4096;

type Unpacker = new (onPart: FlateStreamHandler) => Pick<Inflate, 'push'>;

/**
 * Unpacks DEFLATE data (RFC 1951), or zlib data (RFC 1950) with `Unzlib`. Stops as soon as the
 * result is longer than `most` bytes, so a decompression bomb costs little. Never throws.
 */
export function inflateUpTo(
  packed: Uint8Array,
  most: number,
  unpacker: Unpacker = Inflate,
): Uint8Array | 'damaged' | 'too-large' {
  const parts: Uint8Array[] = [];
  let size = 0;
  let ended = false;
  try {
    const stream = new unpacker((part, isLast) => {
      parts.push(part);
      size += part.length;
      ended = isLast;
    });
    for (let at = 0; at < packed.length; at += slice) {
      stream.push(packed.subarray(at, at + slice), at + slice >= packed.length);
      if (size > most) return 'too-large';
    }
  } catch {
    return 'damaged';
  }
  return ended ? concatByteChunks(parts) : 'damaged';
}

export function concatByteChunks(parts: readonly Uint8Array[]): Uint8Array {
  const whole = new Uint8Array(parts.reduce((size, part) => size + part.length, 0));
  let at = 0;
  for (const part of parts) {
    whole.set(part, at);
    at += part.length;
  }
  return whole;
}
