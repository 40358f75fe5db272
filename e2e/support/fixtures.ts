import { expect, test as base, type BrowserContext } from '@playwright/test';
import { shiftClock } from './clock.ts';
import { DesignerPage } from './pages/designer-page.ts';

/** URL schemes that need no server. */
const LOCAL_SCHEMES = new Set(['data:', 'blob:', 'about:']);

/** Records everything that the designer must never do, on any page or worker of a context. */
async function watch(context: BrowserContext, origin: string): Promise<readonly string[]> {
  const faults: string[] = [];
  const checkAddress = (address: string) => {
    const url = new URL(address);
    const sameHost = url.origin === origin || url.href.startsWith(origin.replace('http', 'ws'));
    if (!sameHost && !LOCAL_SCHEMES.has(url.protocol)) faults.push(`left the origin: ${address}`);
  };
  context.on('request', (request) => checkAddress(request.url()));
  context.on('page', (page) => page.on('websocket', (socket) => checkAddress(socket.url())));
  context.on('console', (message) => {
    if (message.type() === 'error') faults.push(`console error: ${message.text()}`);
  });
  context.on('weberror', (event) => faults.push(`uncaught: ${event.error().message}`));
  // Chromium logs no message if a script catches the error, for example a test for `eval`.
  await context.addInitScript(() =>
    addEventListener('securitypolicyviolation', (event) => {
      // oxlint-disable-next-line no-console -- the way out of the page
      console.error(`policy: ${event.effectiveDirective} ${event.blockedURI} ${event.sourceFile}`);
    }),
  );
  return faults;
}

/**
 * Simulates Firefox and Safari, which have no file system access: files are opened by file chooser
 * and saved as downloads.
 */
export function withoutFileAccess(): void {
  Reflect.deleteProperty(window, 'showOpenFilePicker');
  Reflect.deleteProperty(window, 'showSaveFilePicker');
}

/** Simulates Firefox and Safari, which have no touch classes without a touch screen. */
function withoutTouchClasses(): void {
  Reflect.deleteProperty(window, 'TouchEvent');
  Reflect.deleteProperty(window, 'Touch');
}

/** Keeps the page from preloading Mermaid and the panels, which most tests never open. */
function neverIdle(): void {
  window.requestIdleCallback = () => 0;
}

export interface Options {
  /** Whether the page may write to files that its user chose. */
  readonly fileAccess: boolean;
  /** Whether the page loads its other parts while it is idle, as it does for users. */
  readonly preloads: boolean;
  /** Console messages that a test causes on purpose. */
  readonly provoked: RegExp | null;
}

interface Fixtures extends Options {
  /** The designer on its start page. */
  readonly designer: DesignerPage;
  /** The designer before its page is loaded, for a test that begins with `startFrom`. */
  readonly unopened: DesignerPage;
  /**
   * Checks in every test: no request to another origin, no violation of the content security
   * policy, no error in the console, no uncaught exception.
   */
  readonly clean: void;
}

export const test = base.extend<Fixtures>({
  provoked: [null, { option: true }],
  fileAccess: [false, { option: true }],
  preloads: [false, { option: true }],
  clean: [
    async ({ context, baseURL, hasTouch, provoked, fileAccess, preloads }, provide) => {
      await shiftClock(context);
      if (!preloads) await context.addInitScript(neverIdle);
      if (!hasTouch) await context.addInitScript(withoutTouchClasses);
      if (!fileAccess) await context.addInitScript(withoutFileAccess);
      const faults = await watch(context, new URL(baseURL ?? 'about:blank').origin);
      await provide();
      const unasked = faults.filter((fault) => provoked?.test(fault) !== true);
      expect.soft(unasked, 'what the page did that it never may').toEqual([]);
    },
    { auto: true },
  ],
  unopened: ({ page }, provide) => provide(new DesignerPage(page)),
  designer: async ({ unopened }, provide) => {
    await unopened.open();
    await provide(unopened);
  },
});

export { expect };
