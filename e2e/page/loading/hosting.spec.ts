import type { AddressInfo } from 'node:net';
import { expect, test as base } from '../../support/fixtures.ts';
import { serveBuildBelow } from '../../support/static-server.ts';

const test = base.extend({
  baseURL: async ({}, provide) => {
    const server = await serveBuildBelow('/tools/quorate/');
    await provide(`http://127.0.0.1:${(server.address() as AddressInfo).port}/tools/quorate/`);
    server.closeAllConnections();
    server.close();
  },
});

test.use({ preloads: true });

test.describe('the content security policy', () => {
  test.use({ provoked: /policy|example\.org/i });

  test('blocks inline code, code made from text, and other origins', async ({ designer }) => {
    const { page } = designer;
    expect(new URL(page.url()).pathname).toBe('/tools/quorate/');
    const madeOfText = await page.evaluate(async () => {
      const left = new Set([
        'require-trusted-types-for',
        'script-src-elem',
        'frame-src',
        'img-src',
        'connect-src',
      ]);
      const all = new Promise<void>((resolve) => {
        addEventListener('securitypolicyviolation', ({ effectiveDirective }) => {
          left.delete(effectiveDirective);
          if (left.size === 0) resolve();
        });
      });
      const refused = (write: () => void): boolean => {
        try {
          write();
          return false;
        } catch {
          return true;
        }
      };
      const script = document.createElement('script');
      const textRefused =
        refused(() => (script.textContent = 'document.title = "inline"')) &&
        refused(() => (document.body.innerHTML = '<b>from text</b>'));
      const frame = document.createElement('iframe');
      frame.src = 'https://example.org/';
      document.body.append(script, frame);
      await import('https://example.org/x.js' as string).catch(() => undefined);
      new Image().src = 'https://example.org/x.png';
      await fetch('https://example.org/').catch(() => undefined);
      // In a task of the page's own: a debugger's may make code of text.
      const made = await new Promise<boolean>((resolve) => {
        setTimeout(() => {
          try {
            Reflect.construct(Function, ['']);
            resolve(true);
          } catch {
            resolve(false);
          }
        });
      });
      await all;
      return made || !textRefused;
    });
    expect(madeOfText).toBe(false);
    await expect(page).toHaveTitle(/Quorate/);
  });
});
