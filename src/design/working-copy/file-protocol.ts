/**
 * How the page reads and writes a file of `quorate open`. Each request carries the token.
 * - `GET` returns the bytes and their tag: 204 if the file is gone, 304 if the tag is still the same.
 * - `PUT` replaces the file only if it still has the tag in `If-Match`. Otherwise it returns 412.
 */
export interface FileLink {
  /** The same for one file in every run, so that the browser finds its design again. */
  readonly id: string;
  /** A secret of this run. */
  readonly token: string;
}

export const fileHeaders = {
  token: 'x-quorate-token',
  /** In every answer to a request with the right token. */
  name: 'x-quorate-name',
  /** Whether a page wrote the current content. */
  byPage: 'x-quorate-by-page',
} as const;

/** The tag of a file that does not exist. */
export const goneTag = '"gone"';

export const mostFileBytes = 64_000_000;

export function filePath(id: string): string {
  return `/file/${id}`;
}

/** The link as the fragment of an address, which browsers send to nobody. */
export function fileFragment({ id, token }: FileLink): string {
  return `#file=${id}.${token}`;
}

export function fileLinkIn(fragment: string): FileLink | undefined {
  const [, id, token] = /^#file=([\da-f]{32})\.([\da-f]{32})$/.exec(fragment) ?? [];
  return id === undefined || token === undefined ? undefined : { id, token };
}
