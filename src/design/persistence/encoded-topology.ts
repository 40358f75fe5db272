import { base64urlnopad } from '@scure/base';
import { deflateSync, strToU8 } from 'fflate';
import { publishableDesign } from '../model/secrets/publishable-design.ts';
import type { Topology } from '../model/topology.ts';
import { writeDocument } from './write-document.ts';
import { carriedPrefix } from './carried-word.ts';

/**
 * Encodes a whole design as one word: {@link carriedPrefix}, then the canonical document, deflated
 * (RFC 1951) and in base64url without padding (RFC 4648, section 5). The word has only letters,
 * digits, `-`, `_` and one `:`, so a URL fragment, a comment, an attribute and file metadata can
 * contain it without escapes. Equal designs give equal words. Secrets are masked, because a word is
 * made to be passed on.
 */
export function encodeTopology(topology: Topology): string {
  const document: unknown = JSON.parse(writeDocument(publishableDesign(topology)));
  return carriedPrefix + deflateToBase64Url(JSON.stringify(document));
}

/** Packs a text for `inflateBase64Url`. */
export function deflateToBase64Url(text: string): string {
  return base64urlnopad.encode(deflateSync(strToU8(text), { level: 9 }));
}
