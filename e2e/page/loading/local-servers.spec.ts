import { setDefaultResultOrder } from 'node:dns';
import type { AddressInfo } from 'node:net';
import { preview } from 'vite';
import { serveStaticFolder } from '../../../src/cli/serve/page-server.ts';
import { removeServiceWorker } from '../../../tools/build/vite-no-worker.ts';
import { expect, test } from '../../support/fixtures.ts';
import { DIST } from '../../support/static-server.ts';

const servers = {
  'quorate serve': () => serveStaticFolder(DIST, 0),
  'npm start': async () => {
    const { httpServer } = await preview({
      configFile: false,
      plugins: [removeServiceWorker()],
      build: { outDir: DIST },
      preview: { port: 0 },
    });
    return httpServer;
  },
};

/** Runs in the page. Resolves after the moment at which a hosted page asks for its service worker. */
async function outlastRest(): Promise<void> {
  await new Promise((resolve) => setTimeout(resolve, 4000));
  await new Promise((resolve) => requestIdleCallback(resolve, { timeout: 4000 }));
}

// Both servers listen on `localhost`, and the browser of the tests reaches only 127.0.0.1.
test.beforeAll(() => setDefaultResultOrder('ipv4first'));

for (const [command, serve] of Object.entries(servers)) {
  test.describe(`under ${command}`, () => {
    test.use({
      preloads: true,
      baseURL: async ({}, provide) => {
        const server = await serve();
        await provide(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`);
        server.close();
      },
    });

    test('the page does not ask for the service worker', async ({ unopened: designer, page }) => {
      let asked = 0;
      await page.exposeFunction('countRequest', () => (asked += 1));
      await page.addInitScript('navigator.serviceWorker.register = () => countRequest()');
      await designer.open();
      await page.evaluate(outlastRest);
      await designer.reload();
      await page.evaluate(outlastRest);
      expect(asked).toBe(0);
    });
  });
}
