import { message, type Message } from '../../design/model/message.ts';
import type { Topology } from '../../design/model/topology.ts';
import { parseStoredDesign } from '../../design/persistence/own-text.ts';
import { encodedDesignInLink } from '../../design/share/design-in-link.ts';
import {
  decodeSnapshot,
  snapshotPrefix,
  type EmbedSnapshot,
} from '../platform/embed/embed-snapshot.ts';
import { texts } from './texts.ts';
import { carriedPrefix, inflateBase64Url } from '../../design/persistence/carried-word.ts';

export type Loaded =
  | { readonly ok: true; readonly topology: Topology }
  | { readonly ok: true; readonly snapshot: EmbedSnapshot }
  | { readonly ok: false; readonly message: Message };

const maxBytes = 20_000_000;

/** Loads what the page shows: a snapshot or design from the URL's fragment, or the file at `src`. */
export async function loadDesign(hash: string, src: string | null): Promise<Loaded> {
  const word = encodedDesignInLink(hash);
  if (word !== undefined) return readSharedDesign(word);
  const failure = (text: (typeof texts)[keyof typeof texts], data = {}): Loaded => ({
    ok: false,
    message: message(text, { src: src ?? '', ...data }),
  });
  const snapshot = hash.startsWith(`#${snapshotPrefix}`) && decodeSnapshot(hash.slice(1));
  if (snapshot) return { ok: true, snapshot };
  if (src === null) return failure(texts.none);
  const url = parseUrl(src);
  if (url?.origin !== location.origin) return failure(texts.foreign);
  try {
    const answer = await fetch(url);
    if (!answer.ok) return failure(texts.missing, { reason: `HTTP ${answer.status}` });
    const bytes = await answer.arrayBuffer();
    if (bytes.byteLength > maxBytes) return failure(texts.tooLarge);
    const text = new TextDecoder().decode(bytes);
    const topology = text.includes('\uFFFD') ? undefined : parseStoredDesign(text);
    if (topology !== undefined) return { ok: true, topology };
    const [{ readText }, { readDocument }] = await Promise.all([
      import('../../design/persistence/read-text.ts'),
      import('../../design/persistence/read-document.ts'),
    ]);
    const content = readText(new Uint8Array(bytes), src);
    return content.ok ? readDocument(content.text, src) : content;
  } catch (error) {
    return failure(texts.missing, {
      reason: error instanceof Error ? error.message : String(error),
    });
  }
}

function parseUrl(src: string): URL | undefined {
  try {
    return new URL(src, location.href);
  } catch {
    return undefined;
  }
}

/**
 * Reads the design in a link. The reader that supports all formats and explains errors is loaded
 * only if our own format does not match.
 */
async function readSharedDesign(word: string): Promise<Loaded> {
  const unpacked =
    word.startsWith(carriedPrefix) && inflateBase64Url(word.slice(carriedPrefix.length), maxBytes);
  const topology = typeof unpacked === 'object' ? parseStoredDesign(unpacked.text) : undefined;
  if (topology !== undefined) return { ok: true, topology };
  return (await import('../../design/share/decode-share-link.ts')).decodeShareLink(word);
}
