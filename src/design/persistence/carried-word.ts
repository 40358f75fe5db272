import { base64urlnopad } from '@scure/base';
import { strFromU8 } from 'fflate';
import { inflateUpTo } from './inflate-up-to.ts';

/** Prefix of an encoded design. The number is the version of this encoding, not of the document. */
export const carriedPrefix = 'quorate1:';

/**
 * Decodes the output of `encodeTopology`, given without its {@link carriedPrefix}. Stops as soon as
 * the text is longer than `most` bytes, so a decompression bomb costs little. Never throws.
 */
export function inflateBase64Url(
  word: string,
  most: number,
): { readonly text: string } | 'damaged' | 'too-large' {
  let packed: Uint8Array;
  try {
    packed = base64urlnopad.decode(word);
  } catch {
    return 'damaged';
  }
  const unpacked = inflateUpTo(packed, most);
  return typeof unpacked === 'string' ? unpacked : { text: strFromU8(unpacked) };
}
