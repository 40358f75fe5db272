import { message, type Localized, type Message } from '../model/message.ts';
import { maskedSecretNotes } from '../model/secrets/publishable-design.ts';
import type { Topology } from '../model/topology.ts';
import { encodeTopology } from '../persistence/encoded-topology.ts';

/** The link length, in characters, from which some chat and mail programs truncate it. */
export const longLink = 2000;

/**
 * Longest link, in characters. Firefox stops showing an address after 65,536, and Safari rejects it
 * after 80,000, so this one opens everywhere.
 */
export const longestLink = 64_000;

export type ShareLink =
  | {
      readonly ok: true;
      readonly url: string;
      /** Whether the URL has at least {@link longLink} characters. */ readonly long: boolean;
      /** Says which secrets the link lacks. */
      readonly notes: readonly Message[];
    }
  | {
      readonly ok: false;
      /** The problem and the remedy. */
      readonly message: Message;
    };

const tooLong: Localized = {
  en: 'The link would be {length} characters long, and some browsers cannot open links longer than {limit} characters. Save the design to a file and send that instead.',
};

/**
 * Returns a link that opens the design. The whole design is in the fragment, which browsers never
 * send to a server.
 * @param page URL of the page that opens the design, without a fragment
 */
export function shareLink(topology: Topology, page: string): ShareLink {
  const url = `${page}#${encodeTopology(topology)}`;
  if (url.length > longestLink) {
    const data = { length: url.length, limit: longestLink };
    return { ok: false, message: message(tooLong, data) };
  }
  return { ok: true, url, long: url.length >= longLink, notes: maskedSecretNotes(topology) };
}
