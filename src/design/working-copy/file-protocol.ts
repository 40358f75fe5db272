/**
 * The id and token with which the page reads and writes a file of `quorate open`. Each request
 * carries the token.
 * - `GET` returns the bytes and their ETag: 204 if the file is deleted, 304 if the ETag is
 *   unchanged.
 * - `PUT` replaces the file only if it still has the ETag in `If-Match`. Otherwise it returns 412.
 */
export interface FileLink {
  /**
   * Identifies the file across runs of `quorate open`, so that the browser finds its design again.
   */
  readonly id: string;
  /** The secret that authorises requests during this run of `quorate open`. */
  readonly token: string;
}

export const fileHeaders = {
  token: 'x-quorate-token',
  /** The header with the file name, in every response to a request with the right token. */
  name: 'x-quorate-name',
  /** The header that shows whether the web page wrote the file's current content. */
  byPage: 'x-quorate-by-page',
} as const;

/** The ETag of a file that does not exist. */
export const goneTag = '"gone"';

export const mostFileBytes = 64_000_000;

export function fileRequestPath(id: string): string {
  return `/file/${id}`;
}

/** Encodes a `FileLink` as a URL fragment, which browsers never send to a server. */
export function fileLinkFragment({ id, token }: FileLink): string {
  return `#file=${id}.${token}`;
}

export function parseFileLinkFragment(fragment: string): FileLink | undefined {
  const [, id, token] = /^#file=([\da-f]{32})\.([\da-f]{32})$/.exec(fragment) ?? [];
  return id === undefined || token === undefined ? undefined : { id, token };
}
