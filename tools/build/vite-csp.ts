import type { Plugin } from 'vite';

/**
 * Puts the content security policy into the built pages. It is a `<meta>`, so that it holds wherever
 * the folder is served from; a server can send the same as a header (see docs/hosting.md). Not in `vite dev`,
 * whose reloading needs inline scripts.
 *
 * @param policyOf The policy of a page, by its file name.
 */
export function contentSecurityPolicy(policyOf: (page: string) => string): Plugin {
  return {
    name: 'content-security-policy',
    apply: 'build',
    transformIndexHtml: (_, { filename }) => [
      {
        tag: 'meta',
        attrs: {
          'http-equiv': 'Content-Security-Policy',
          content: policyOf(filename.slice(filename.lastIndexOf('/') + 1)),
        },
        injectTo: 'head-prepend',
      },
    ],
  };
}

/**
 * Rules for every page: nothing from other origins, no inline code, and no scripts or HTML from
 * text, except what `src/page/platform/browser/trusted-types.ts` allows.
 */
const common = [
  "default-src 'self'",
  "script-src 'self'",
  "worker-src 'self'",
  "manifest-src 'self'",
  "object-src 'none'",
  "frame-src 'none'",
  "base-uri 'none'",
  "form-action 'none'",
  "require-trusted-types-for 'script'",
];

/**
 * The designer needs inline styles, because CodeMirror adds its theme as a `<style>`. Pictures and
 * downloads are `data:` and `blob:` URLs.
 */
export const designerPolicy = [
  ...common,
  "connect-src 'self' blob:",
  "style-src 'self' 'unsafe-inline'",
  "img-src 'self' data: blob:",
  'trusted-types default',
].join('; ');

/** For the embedded page, which draws its own picture, and the manual. They need no inline styles. */
export const embedPolicy = [
  ...common,
  "connect-src 'self'",
  "style-src 'self'",
  "img-src 'self'",
  'trusted-types default',
].join('; ');
