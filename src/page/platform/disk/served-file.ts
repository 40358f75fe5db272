import {
  fileHeaders,
  fileRequestPath,
  goneTag,
  type FileLink,
} from '../../../design/working-copy/file-protocol.ts';

/** A file that `quorate open` serves. Plain data, so that the browser can store it. */
export interface ServedFileHandle extends FileLink {
  readonly kind: 'served';
  readonly name: string;
}

/** What a file contained at one moment. */
export interface ServedContent {
  readonly name: string;
  /** Undefined if the file is gone. */
  readonly bytes: Uint8Array | undefined;
  /**
   * The ETag. A write sends it as `If-Match`, so that it never replaces content that the page has
   * not read.
   */
  readonly tag: string;
  /** Whether another page wrote it, and not git, an editor or an agent. */
  readonly isByPage: boolean;
}

/**
 * Maps HTTP statuses to the error names of the File System standard, so that served and local files
 * share their messages.
 */
const faults: Readonly<Record<number, string>> = {
  412: 'InvalidModificationError',
  423: 'NoModificationAllowedError',
  507: 'QuotaExceededError',
};

/** Milliseconds after which a server counts as stopped, for example with Ctrl+Z. */
const requestTimeout = 15_000;

/**
 * The last response, reused on HTTP 304. The page polls twice a second, so the server sends only
 * changed content.
 */
let last: (ServedContent & { readonly id: string }) | undefined;

/** Rejects with a `NetworkError` if `quorate open` does not serve the file any longer. */
export async function readServedFile(link: FileLink): Promise<ServedContent> {
  const known = last?.id === link.id ? last : undefined;
  const { status, headers, bytes } = await requestFile(link, 'GET', {
    'if-none-match': known?.tag ?? '""',
  });
  if (status === 304 && known !== undefined) return known;
  const tag = headers.get('etag') ?? '';
  last = {
    id: link.id,
    name: decodeURIComponent(headers.get(fileHeaders.name) ?? ''),
    bytes: tag === goneTag ? undefined : bytes,
    tag,
    isByPage: headers.get(fileHeaders.byPage) === 'true',
  };
  return last;
}

/**
 * Writes a file through `quorate open`. Rejects with an `InvalidModificationError` if its ETag is
 * no longer `tag`.
 */
export async function writeServedFile(link: FileLink, text: string, tag: string): Promise<void> {
  await requestFile(link, 'PUT', { 'if-match': tag }, text);
}

async function requestFile(
  { id, token }: FileLink,
  method: string,
  more: HeadersInit,
  body?: string,
) {
  const headers = new Headers(more);
  headers.set(fileHeaders.token, token);
  const signal = AbortSignal.timeout(requestTimeout);
  const answer = await fetch(fileRequestPath(id), { method, headers, body: body ?? null, signal })
    .then(async (response) => ({
      status: response.status,
      headers: response.headers,
      bytes: new Uint8Array(await response.arrayBuffer()),
    }))
    .catch(() => undefined);
  // Require the header of `quorate open`, because another program on the same port could also
  // answer “200 OK”.
  if (answer?.headers.has(fileHeaders.name) !== true) {
    throw new DOMException('quorate open does not respond', 'NetworkError');
  }
  const { status } = answer;
  if (status >= 400) throw new DOMException(`HTTP ${status}`, faults[status]);
  return answer;
}
