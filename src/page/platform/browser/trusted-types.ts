/** The part of Trusted Types that we use. TypeScript has no types for it yet. */
interface TrustedTypes {
  createPolicy(
    name: string,
    rules: Record<'createHTML' | 'createScriptURL', (text: string) => string>,
  ): unknown;
}

/**
 * Stops text from becoming scripts or elements, in browsers with Trusted Types. Two uses stay
 * allowed:
 * - Script URLs of our own origin, to start workers.
 * - Empty HTML, with which just-bash tests `DOMParser` when it loads.
 */
export function enforceTrustedTypes(): void {
  const { trustedTypes } = globalThis as { trustedTypes?: TrustedTypes };
  trustedTypes?.createPolicy('default', {
    createHTML: (html) => {
      if (html === '') return html;
      throw new TypeError(`no elements from text: ${html.slice(0, 80)}`);
    },
    createScriptURL: (url) => {
      if (new URL(url, location.href).origin === location.origin) return url;
      throw new TypeError(`no script from ${url}`);
    },
  });
}
