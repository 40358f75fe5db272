import type { Localized } from '../model/message.ts';
import { readEncodedTopology } from '../persistence/read-encoded-topology.ts';
import type { ReadResult } from '../persistence/read-document.ts';

const theLink: Localized = { en: 'The link' };

/**
 * Decodes the design in a link, or returns one message that explains why this fails. Never throws.
 */
export function decodeShareLink(word: string): ReadResult {
  return readEncodedTopology(word, theLink);
}
