import {
  cpSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import type { RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type { Page } from '@playwright/test';
import { leavingWorker } from '../../../tools/build/vite-no-worker.ts';
import { writeServiceWorker } from '../../../tools/build/vite-offline.ts';
import { expectAccessible } from '../../support/expect-accessible.ts';
import { expect, test as base } from '../../support/fixtures.ts';
import { namedBy, partOfLabel } from '../../support/labels.ts';
import { bytesOf, DesignerPage } from '../../support/pages/designer-page.ts';
import { DIST, serveBuildBelow } from '../../support/static-server.ts';
import { readZip } from '../../support/zip.ts';

interface Site {
  readonly address: string;
  /** Serves another folder from now on. */
  deploy(folder: string): void;
  /** Lets `listener` answer all requests from now on. */
  answerWith(listener: RequestListener): void;
  close(): void;
}

async function openSite(prefix: string): Promise<Site> {
  let folder = DIST;
  const server = await serveBuildBelow(prefix, {}, () => folder);
  return {
    address: `http://127.0.0.1:${(server.address() as AddressInfo).port}${prefix}`,
    deploy: (next) => {
      folder = next;
    },
    answerWith: (listener) => void server.removeAllListeners('request').on('request', listener),
    close: () => {
      server.closeAllConnections();
      server.close();
    },
  };
}

interface Offline {
  readonly prefix: string;
  readonly server: Site;
  /** A copy of the build that calls itself otherwise and has no file name in common with it. */
  readonly nextBuild: string;
}

const test = base.extend<Offline>({
  serviceWorkers: 'allow',
  prefix: ['/', { option: true }],
  server: async ({ prefix }, provide) => {
    const server = await openSite(prefix);
    await provide(server);
    server.close();
  },
  baseURL: async ({ server }, provide) => provide(server.address),
  nextBuild: async ({}, provide) => {
    const folder = mkdtempSync(path.join(tmpdir(), 'quorate-build-'));
    cpSync(DIST, folder, { recursive: true });
    renameSync(path.join(folder, 'assets'), path.join(folder, 'parts'));
    const parts = readdirSync(path.join(folder, 'parts')).map((name) => `parts/${name}`);
    for (const name of ['index.html', ...parts].filter((file) => /\.(?:html|js|css)$/.test(file))) {
      const file = path.join(folder, name);
      const text = readFileSync(file, 'utf8').replaceAll('assets/', 'parts/');
      writeFileSync(file, text.replace('<title>Quorate', '<title>Quorate the next'));
    }
    await writeServiceWorker(folder);
    await provide(folder);
    rmSync(folder, { recursive: true, force: true });
  },
});

/** Waits until the build is kept on the device and answers for the page. */
async function kept(page: Page): Promise<void> {
  await page.evaluate(async () => {
    await navigator.serviceWorker.ready;
    if (navigator.serviceWorker.controller) return;
    await new Promise((resolve) =>
      navigator.serviceWorker.addEventListener('controllerchange', resolve, { once: true }),
    );
  });
}

const cacheNames = (page: Page): Promise<string[]> => page.evaluate(() => caches.keys());

/** Has the browser look for a newer build, as it does now and then. */
async function lookForUpdate(page: Page): Promise<void> {
  await page.evaluate(async () => {
    const registration = await navigator.serviceWorker.ready;
    await registration.update();
  });
}

test.use({ preloads: true });

test.describe('below a path', () => {
  test.use({ prefix: '/tools/quorate/' });

  test('can be installed, and everything works without a network after the first visit', async ({
    designer,
    context,
    server,
  }) => {
    const { page, canvas, mermaid } = designer;
    await kept(page);
    const session = await context.newCDPSession(page);
    const { errors, data } = await session.send('Page.getAppManifest');
    expect(errors).toEqual([]);
    expect(JSON.parse(data ?? '{}')).toMatchObject({
      short_name: 'Quorate',
      display: 'standalone',
    });
    const { installabilityErrors } = await session.send('Page.getInstallabilityErrors');
    // A browser's profile that is never kept cannot install anything.
    const ids = installabilityErrors.map(({ errorId }) => errorId);
    expect(ids.filter((id) => id !== 'in-incognito')).toEqual([]);

    // The server is gone, too: nothing that is in the browser's own store by chance helps.
    server.close();
    await context.setOffline(true);
    await designer.reload();
    await expect(page).toHaveTitle(/Quorate/);

    await designer.startFrom('stacked-3-zones');
    await expect(canvas.shapes('control-plane')).toHaveCount(3);
    await designer.openPanel('mermaid');
    await mermaid.show('cluster');
    expect(await mermaid.svg()).toContain('<text');
    const download = page.waitForEvent('download');
    await designer.press('download-bundle');
    const files = readZip(await bytesOf(await download));
    expect([...files.keys()]).toContain('topology.json');

    await page.goto('./?from=a-link');
    await expect(canvas.shapes('control-plane')).toHaveCount(3);
  });

  test.describe('the manual', () => {
    test.use({ provoked: /status of 503/ });

    test('comes from the server, and says so without one', async ({ designer, server }) => {
      const { page } = designer;
      await kept(page);
      await page.goto('manual/first-cluster.html');
      await expect(page.getByRole('heading', { level: 1 })).toHaveText(/^From a sketch/);
      const stored = await page.evaluate(async () => {
        const cache = await caches.open((await caches.keys())[0] ?? '');
        return (await cache.keys()).map(({ url }) => url);
      });
      expect(stored.join()).toContain('/index.html');
      expect(stored.filter((url) => url.includes('/manual/'))).toEqual([]);

      server.close();
      await page.goto('manual/designer.html');
      await expect(page.getByText('The manual needs a connection')).toBeVisible();
    });
  });
});

test('an expired login appears, and neither it nor a silent server stops a link', async ({
  designer,
  server,
}) => {
  const { page, canvas } = designer;
  await kept(page);
  server.answerWith(({ url }, response) => {
    if (url !== '/login') response.writeHead(302, { location: '/login' }).end();
    else response.writeHead(200, { 'content-type': 'text/html' }).end('<title>Sign in</title>');
  });
  await page.reload();
  expect(await page.title()).toBe('Sign in');
  await page.goto('about:blank');
  await designer.startFrom('single-master');

  server.answerWith(() => undefined);
  await page.goto('about:blank');
  await designer.startFrom('stacked-3-zones');
  await designer.saved();
  await designer.reload();
  await expect(canvas.shapes('control-plane')).toHaveCount(3);
});

test('a new version is offered and loaded without losing the design', async ({
  designer,
  server,
  nextBuild,
}) => {
  const { page, canvas } = designer;
  await kept(page);
  await designer.startFrom('single-master');
  server.deploy(nextBuild);
  await lookForUpdate(page);
  const offer = designer.toast(partOfLabel('app:update.ready'));
  await expect(offer).toBeVisible();
  await expect(page).toHaveTitle('Quorate');
  await expectAccessible(designer, 'offer of a new version');

  // Taken at once: the name is not written yet.
  await designer.rename('edited just now');
  await offer.getByRole('button', namedBy('app:update.reload')).click();
  await expect(page).toHaveTitle('Quorate the next');
  await expect(designer.designName).toHaveText('edited just now');
  await expect(canvas.shapes('control-plane')).toHaveCount(1);
  await expect(offer).toBeHidden();
  await expect.poll(() => cacheNames(page)).toHaveLength(1);
});

test('a tab with the previous version still works, and offers the new one', async ({
  designer,
  context,
  server,
  nextBuild,
}) => {
  await kept(designer.page);
  const other = new DesignerPage(await context.newPage());
  await other.open();
  await other.startFrom('single-master');
  server.deploy(nextBuild);
  await lookForUpdate(designer.page);
  const offer = designer.toast(partOfLabel('app:update.ready'));
  await offer.getByRole('button', namedBy('app:update.reload')).click();
  await expect(designer.page).toHaveTitle('Quorate the next');

  // Parts that this tab has not loaded before, and that no server has any more.
  await expect(other.page).toHaveTitle('Quorate');
  await other.openPanel('mermaid');
  await other.mermaid.show('cluster');
  expect(await cacheNames(other.page)).toHaveLength(2);

  const told = other.toast(partOfLabel('app:update.ready'));
  await expect(told).toHaveCount(1);
  await other.rename('of the other tab');
  await told.getByRole('button', namedBy('app:update.reload')).click();
  await expect(other.page).toHaveTitle('Quorate the next');
  await expect(other.designName).toHaveText('of the other tab');
  await expect.poll(() => cacheNames(other.page)).toHaveLength(1);
});

test('an update does not reload a design that the browser cannot save', async ({
  designer,
  server,
  nextBuild,
}) => {
  const { page } = designer;
  await kept(page);
  server.deploy(nextBuild);
  await lookForUpdate(page);
  const offer = designer.toast(partOfLabel('app:update.ready'));
  await expect(offer).toBeVisible();
  await page.evaluate(() => {
    Object.defineProperty(IDBDatabase.prototype, 'transaction', {
      value: () => {
        throw new DOMException('the disk is full', 'QuotaExceededError');
      },
    });
  });
  await designer.rename('only here');
  await offer.getByRole('button', namedBy('app:update.reload')).click();
  await expect(designer.toast(partOfLabel('app:update.notKept'))).toBeVisible();
  await expect(page).toHaveTitle('Quorate');
  await expect(designer.designName).toHaveText('only here');
});

test('during development, the worker of an earlier build removes itself', async ({
  designer,
  server,
  nextBuild,
}) => {
  const { page } = designer;
  await kept(page);
  await designer.rename('kept all the same');
  await designer.saved();
  writeFileSync(path.join(nextBuild, 'service-worker.js'), leavingWorker);
  server.deploy(nextBuild);
  // A page asks for its worker after its start, and may do so just when that one leaves.
  await page.evaluate(async () => {
    const { serviceWorker } = navigator;
    const askAgain = async (): Promise<void> => {
      if (await serviceWorker.getRegistration()) setTimeout(() => void askAgain(), 1);
      else await serviceWorker.register('service-worker.js', { updateViaCache: 'none' });
    };
    await (await serviceWorker.ready).update();
    void askAgain();
  });
  await expect(page).toHaveTitle('Quorate the next');
  await expect(designer.designName).toHaveText('kept all the same');
  const left = async () => {
    const registrations = await page.evaluate(async () =>
      (await navigator.serviceWorker.getRegistrations()).map(({ scope }) => scope),
    );
    return [...registrations, ...(await cacheNames(page))];
  };
  await expect.poll(left).toEqual([]);
});
