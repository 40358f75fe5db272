import { plainText } from './text.ts';

/** A relative path as a URL that no reader takes for an address with a scheme. */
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
