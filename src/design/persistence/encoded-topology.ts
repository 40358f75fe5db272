import { base64urlnopad } from '@scure/base';
import { deflateSync, strFromU8, strToU8 } from 'fflate';
import type { Topology } from '../model/topology.ts';
import { inflateUpTo } from './inflate-up-to.ts';
import { writeDocument } from './write-document.ts';

/** Prefix of an encoded design. The number is the version of this encoding, not of the document. */
export const carriedPrefix = 'quorate1:';

/**
 * Encodes a whole design as one word: {@link carriedPrefix}, then the canonical document, deflated
 * (RFC 1951) and in base64url without padding (RFC 4648, section 5). The word has only letters,
 * digits, `-`, `_` and one `:`, so a URL fragment, a comment, an attribute and file metadata can
 * contain it without escapes. Equal designs give equal words.
 */
export function encodeTopology(topology: Topology): string {
  const document: unknown = JSON.parse(writeDocument(topology));
  return (
    carriedPrefix +
    base64urlnopad.encode(deflateSync(strToU8(JSON.stringify(document)), { level: 9 }))
  );
}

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
