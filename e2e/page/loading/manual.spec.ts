import { readdirSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import path from 'node:path';
import type { Page } from '@playwright/test';
import { expectAccessibleInBothThemes } from '../../support/expect-accessible.ts';
import { expect, test as base } from '../../support/fixtures.ts';
import { label } from '../../support/labels.ts';
import { DIST, serveBuildBelow } from '../../support/static-server.ts';

const test = base.extend({
  baseURL: async ({}, provide) => {
    const server = await serveBuildBelow('/tools/quorate/');
    await provide(`http://127.0.0.1:${(server.address() as AddressInfo).port}/tools/quorate/`);
    server.closeAllConnections();
    server.close();
  },
});

const filesIn = (folder: string): string[] =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .map((file) => file.replaceAll('\\', '/'))
    .filter((file) => path.extname(file) !== '');

test('every link, anchor and picture of the manual works below a path, on a phone', async ({
  page,
  request,
  baseURL,
}) => {
  await page.setViewportSize({ width: 320, height: 640 });
  const manual = `${baseURL}manual/`;
  const faults: string[] = [];
  /** The addresses that were found, each with a page that has it. */
  const targets = new Map([[`${manual}index.html`, '']]);
  const anchors = new Map<string, string[]>();
  // The loop also visits the addresses that it adds.
  for (const [target, from] of targets) {
    const [file = '', anchor] = target.split('#');
    if (!file.startsWith(String(baseURL))) {
      if (!file.startsWith('https:')) faults.push(`${from}: ${target} leaves the folder`);
    } else if (!(await request.head(file)).ok()) faults.push(`${from}: ${target} is missing`);
    else if (file.startsWith(manual) && file.endsWith('.html') && !anchors.has(file)) {
      await page.goto(file);
      const found = await page.evaluate(() => ({
        ids: Array.from(document.querySelectorAll('[id]'), ({ id }) => id),
        addresses: Array.from(
          document.querySelectorAll<HTMLAnchorElement & HTMLImageElement>(
            '[href], [src], [data-sections]',
          ),
          ({ href, src, dataset }) =>
            href || src || new URL(dataset['sections'] ?? '', location.href).href,
        ),
        unreadable: [...document.images].filter((img) => img.naturalWidth === 0).map((i) => i.src),
        isTooWide: document.documentElement.scrollWidth > innerWidth,
      }));
      anchors.set(file, found.ids);
      for (const address of found.addresses) targets.set(address, file);
      faults.push(...found.unreadable.map((picture) => `${file}: ${picture} does not show`));
      if (found.isTooWide) faults.push(`${file} is wider than the window`);
    }
    if (anchor !== undefined && anchors.get(file)?.includes(decodeURIComponent(anchor)) === false)
      faults.push(`${from}: ${target} has no such anchor`);
  }
  expect(faults).toEqual([]);

  const built = filesIn(path.join(DIST, 'manual'));
  expect(built.filter((file) => !targets.has(manual + file))).toEqual([]);
  const written = filesIn(path.join(DIST, '../docs'))
    .filter((file) => /^(?:reference\/)?[^/]+\.md$/.test(file))
    .map((file) => file.replace('README', 'index').replace(/md$/, 'html'));
  expect(written.length).toBeGreaterThan(40);
  expect(built).toEqual(expect.arrayContaining(written));
});

test('Menu, Glossary and the search open the manual in the language and theme of the designer', async ({
  designer,
  context,
  baseURL,
}) => {
  const { page } = designer;
  const opened = async (open: () => Promise<void>, file: string): Promise<Page> => {
    const [tab] = await Promise.all([context.waitForEvent('page'), open()]);
    await expect(tab).toHaveURL(`${baseURL}manual/${file}`);
    return tab;
  };
  await designer.openMenu();
  await opened(() => designer.menuItem('show-manual').click(), 'index.html');
  await opened(() => designer.runCommand('show-manual'), 'index.html');

  await designer.switchTheme();
  await designer.switchLanguage();
  await page.getByRole('button', { name: label('app:menu', {}, 'zh') }).click();
  await page.getByRole('menuitem', { name: label('app:actions.show-glossary', {}, 'zh') }).click();
  const inGlossary = page.getByRole('button', { name: label('app:actions.show-manual', {}, 'zh') });
  const tab = await opened(() => inGlossary.click(), 'index.zh-CN.html');
  await expect(tab.locator('html')).toHaveAttribute('data-theme', 'dark');

  await tab.getByRole('navigation').getByRole('link', { name: '为团队部署 Quorate' }).click();
  await tab.getByRole('link', { name: 'English' }).click();
  await expect(tab.locator('[aria-current=page]')).toHaveText('Host Quorate for your team');
  await expect(tab.getByRole('link', { name: 'nginx-subfolder.conf' })).toBeVisible();
  // The page “Performance” is not part of the site.
  await expect(tab.getByText('See Performance for timings')).toBeVisible();
  await expect(tab.getByRole('link', { name: 'Performance' })).toHaveCount(0);
  await tab.getByRole('link', { name: 'Open the designer' }).click();
  await expect(tab).toHaveURL(baseURL ?? '');
});

test('the command palette searches the manual, and no server sees the query', async ({
  designer: { page },
  context,
  baseURL,
}) => {
  const requests: string[] = [];
  context.on('request', (request) => requests.push(request.url().replace(/#.*/, '')));
  const query = 'restore etcd';
  await page.keyboard.press('ControlOrMeta+k');
  await page.getByRole('combobox').fill(query);
  const row = page.getByRole('option').last();
  await expect(row).toHaveText(label('command-palette:inManual', { query }));
  const [tab] = await Promise.all([context.waitForEvent('page'), row.click()]);
  await expect(tab).toHaveURL(`${baseURL}manual/index.html#search=restore+etcd`);

  const field = tab.getByRole('searchbox');
  const results = tab.getByRole('search').getByRole('link');
  await expect(results.first()).toContainText('Restore etcd');
  await field.press('ArrowUp');
  await expect(results.last()).toBeFocused();
  await tab.keyboard.press('Escape');
  await expect(results).toHaveCount(0);
  await expect(field).toBeFocused();
  await expect(field).toHaveValue(query);
  await field.press('ArrowDown');
  await expect(results.first()).toBeFocused();
  await tab.keyboard.press('Enter');
  await expect(tab).toHaveURL(`${baseURL}manual/bundle.html#restore-etcd`);

  await tab.goto('manual/reference/settings.zh-CN.html');
  await field.fill('xyzzy');
  await expect(tab.getByRole('status')).toContainText('没有章节');
  await field.fill('证书续期');
  await field.press('Enter');
  await expect(tab.locator(':target')).toHaveText('证书续期');
  expect(requests.filter((url) => /restore|xyzzy|\?/.test(url))).toEqual([]);
});

test('a page of the manual is accessible in both themes', async ({ unopened }) => {
  await unopened.page.goto('manual/diagrams.html#search=mermaid');
  await unopened.page.getByRole('search').getByRole('link').first().waitFor();
  await expectAccessibleInBothThemes(unopened, 'the manual');
});
