import { plainText } from './text.ts';

/** Percent-encodes each segment of a relative path, so that a colon is not read as a URL scheme. */
export function relativeUrl(path: string): string {
  return plainText(path)
    .split('/')
    .map((name) =>
      encodeURIComponent(name).replace(
        /[!'()*]/g,
        (character) => `%${character.charCodeAt(0).toString(16).toUpperCase()}`,
      ),
    )
    .join('/');
}
