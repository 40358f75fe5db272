/** The part of Trusted Types that we use. TypeScript has no types for it yet. */
interface TrustedTypes {
  createPolicy(name: string, rules: Record<'createScriptURL', (text: string) => string>): unknown;
}

/**
 * Stops text from becoming scripts or elements, in browsers with Trusted Types. Only script URLs of
 * our own origin stay allowed, to start workers.
 */
export function enforceTrustedTypes(): void {
  const { trustedTypes } = globalThis as { trustedTypes?: TrustedTypes };
  trustedTypes?.createPolicy('default', {
    createScriptURL: (url) => {
      if (new URL(url, location.href).origin === location.origin) return url;
      throw new TypeError(`no script from ${url}`);
    },
  });
}
