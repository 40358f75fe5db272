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
 * - HTML without tags, which Mermaid needs to decode entities and write its style sheet. DOMPurify
 *   cleans the elements that Mermaid draws and has its own policy.
 */
export function enforceTrustedTypes(): void {
  const { trustedTypes } = globalThis as { trustedTypes?: TrustedTypes };
  trustedTypes?.createPolicy('default', {
    createHTML: (html) => {
      if (!html.includes('<')) return html;
      throw new TypeError(`no elements from text: ${html.slice(0, 80)}`);
    },
    createScriptURL: (url) => {
      if (new URL(url, location.href).origin === location.origin) return url;
      throw new TypeError(`no script from ${url}`);
    },
  });
}
