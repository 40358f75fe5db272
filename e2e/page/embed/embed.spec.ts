import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { AxeBuilder } from '@axe-core/playwright';
import type { Language } from '../../../src/design/model/message.ts';
import { stackedThreeZones } from '../../../src/design/model/templates/stacked-3-zones.ts';
import { encodeTopology } from '../../../src/design/persistence/encoded-topology.ts';
import { decodeShareLink } from '../../../src/design/share/decode-share-link.ts';
import { expect, test as base } from '../../support/fixtures.ts';
import { label } from '../../support/labels.ts';
import { EmbedPage } from '../../support/pages/embed-page.ts';
import { ExportDriver } from '../../support/pages/export-dialog.ts';
import { DesignerPage } from '../../support/pages/designer-page.ts';
import { serveBuildBelow } from '../../support/static-server.ts';

const topology = stackedThreeZones.build();
const word = encodeTopology(topology);

/** What the design survives. */
function sentence(language: Language = 'en'): string {
  return {
    en: 'Survives the loss of any one host or zone. Needs one VLAN across zone-a and zone-b, and independent links between zone-a, zone-b and zone-c. During a zone outage, one more failure could take the API down.',
    zh: '能承受任意 1 台主机或 1 个可用区故障。前提：zone-a 和 zone-b 在同一 VLAN，且 zone-a、zone-b 和 zone-c 之间有独立链路。一个可用区故障期间，再有故障就可能使 API 停止服务。',
  }[language];
}

function whyNotRead(link: string): string {
  const reading = decodeShareLink(link);
  if (reading.ok) throw new Error('The link can be read.');
  return label(reading.message);
}

const test = base.extend({
  // Below a path, as a wiki's own server may have it.
  baseURL: async ({}, provide) => {
    const server = await serveBuildBelow('/tools/quorate/', {
      'designs/prod.topology.json': JSON.stringify(topology),
      'wiki.html': `<!doctype html><title>Wiki</title><link rel="icon" href="data:,"><iframe title="prod" width="800" height="500" src="embed.html#${word}"></iframe>`,
    });
    await provide(`http://127.0.0.1:${portOf(server)}/tools/quorate/`);
    server.closeAllConnections();
    server.close();
  },
});

function portOf(server: Server): number {
  return (server.address() as AddressInfo).port;
}

test('an embedded design has its verdict, works by keyboard and links to the app', async ({
  page,
  baseURL,
  context,
}) => {
  await page.goto(`${baseURL}wiki.html`);
  const embed = new EmbedPage(page.frameLocator('iframe'));
  await expect(embed.verdict).toContainText(sentence());
  await expect(embed.verdict.getByRole('heading')).toHaveText('Three masters in three zones');
  await expect(embed.picture).toHaveAccessibleName(/Three masters in three zones/);
  await expect(embed.verdict.getByRole('listitem')).not.toHaveCount(0);
  const { failureDomains, hosts, components, endpoints } = topology;
  const zones = failureDomains.filter(({ kind }) => kind === 'zone');
  const drawn = zones.length + hosts.length + components.length + endpoints.length;
  await expect(embed.boxes).toHaveCount(drawn);

  // The whole is in sight, and keys move and zoom it.
  await embed.picture.focus();
  const before = await embed.place('zone-a');
  await page.keyboard.press('ArrowRight');
  expect((await embed.place('zone-a')).x).toBeCloseTo(before.x - 60, 0);
  await page.keyboard.press('+');
  expect((await embed.place('zone-a')).width).toBeCloseTo(before.width * 1.2, 0);
  await page.keyboard.press('0');
  expect((await embed.place('zone-a')).x).toBeCloseTo(before.x, 0);

  // Dragged as well; nothing of it is edited.
  const frame = await embed.picture.boundingBox();
  if (frame === null) throw new Error('no frame');
  await page.mouse.move(frame.x + 300, frame.y + 200);
  await page.mouse.down();
  await page.mouse.move(frame.x + 340, frame.y + 230, { steps: 4 });
  await page.mouse.up();
  expect((await embed.place('zone-a')).x).toBeCloseTo(before.x + 40, 0);
  await expect(page.frameLocator('iframe').getByRole('textbox')).toHaveCount(0);

  const opened = context.waitForEvent('page');
  await embed.open.click();
  const designer = new DesignerPage(await opened);
  await expect(designer.canvas.shapes('control-plane')).toHaveCount(3);
  expect(designer.page.url()).toBe(baseURL);
  expect(await designer.topology()).toEqual(topology);
});

for (const [theme, lang] of [
  ['light', 'en'],
  ['dark', 'zh'],
] as const) {
  test(`axe finds no violations in ${theme} ${lang}`, async ({ page, baseURL }) => {
    await page.setViewportSize({ width: 800, height: 500 });
    await page.goto(`${baseURL}embed.html?theme=${theme}&lang=${lang}#${word}`);
    const embed = new EmbedPage(page);
    await expect(page.locator('html')).toHaveAttribute('data-theme', theme);
    await expect(embed.verdict.getByRole('list').first()).toBeVisible();
    await expect(embed.verdict.getByText(sentence(lang))).toBeVisible();
    const { violations } = await new AxeBuilder({ page }).analyze();
    expect(violations.map(({ id, nodes }) => [id, nodes.map(({ html }) => html)])).toEqual([]);
  });
}

test('it loads a file from its own site, but not from others', async ({ page, baseURL }) => {
  const embed = new EmbedPage(page);
  await page.goto(`${baseURL}embed.html?src=designs/prod.topology.json`);
  await expect(embed.verdict).toContainText(sentence());
  await page.goto(`${baseURL}embed.html?src=https://example.org/prod.topology.json`);
  await expect(embed.problem).toContainText('https://example.org/prod.topology.json');
  await page.goto(`${baseURL}embed.html`);
  await expect(embed.problem).toContainText('damaged or incomplete');
  const damaged = word.slice(0, -40);
  await page.goto(`${baseURL}embed.html#${damaged}`);
  await expect(embed.problem).toHaveText(whyNotRead(damaged));
  // The address of an open frame may be given another design.
  await page.goto(`${baseURL}embed.html#${word}`);
  await expect(embed.verdict).toContainText(sentence());
});

test.describe('on a server for others', () => {
  test.use({ provoked: /^left the origin: https:\/\/quorate\.example\// });

  test('the embed code works on another site, as frame and as component', async ({
    unopened: designer,
    browser,
    baseURL,
  }) => {
    const share = new ExportDriver(designer.page);
    await designer.startFrom('stacked-3-zones');
    await designer.press('export');
    await share.showMore();
    await expect(share.button('page')).toBeVisible();
    await expect(share.button('embed')).toHaveCount(0);

    // The same build, as if it were hosted.
    const hosted = 'https://quorate.example/';
    await designer.page.route(`${hosted}**`, async (route) => {
      const url = route.request().url().replace(hosted, String(baseURL));
      await route.fulfill({ response: await route.fetch({ url }) });
    });
    await designer.page.goto(`${hosted}#${word}`);
    await designer.rename('"><script>document.title="x"</script>');
    await designer.press('export');
    await share.showMore();
    await share.button('embed').click();
    await expect(designer.toast('Embed code copied')).toBeVisible();
    const copied = await designer.page.evaluate(() => navigator.clipboard.readText());
    expect(copied).not.toContain('quorate1:');
    const frameCode = copied.replaceAll(hosted, String(baseURL));
    const [, base, data] = /src="([^"]*)embed\.html#([^"]*)"/.exec(frameCode) ?? [];
    const componentCode = `<script type="module" src="${base}quorate-diagram.js"></script>
    <quorate-diagram data="${data}" width="480" height="320" theme="dark"></quorate-diagram>`;

    for (const code of [frameCode, componentCode]) {
      // Another origin, which loads the script as other sites do.
      const wiki = createServer((_, response) => {
        response
          .writeHead(200, { 'content-type': 'text/html; charset=utf-8' })
          .end(`<!doctype html><title>Wiki</title>${code}`);
      });
      await new Promise<void>((resolve) => {
        wiki.listen(0, '127.0.0.1', () => resolve());
      });
      const context = await browser.newContext({ locale: 'en-US' });
      const page = await context.newPage();
      await page.goto(`http://127.0.0.1:${portOf(wiki)}/`);
      const frame = page.frameLocator('iframe');
      await expect(new EmbedPage(frame).verdict).toContainText(sentence());
      await expect(new EmbedPage(frame).boxes.filter({ hasText: 'master-1' })).not.toHaveCount(0);
      await expect(new EmbedPage(frame).open).toHaveCount(0);
      const isFrame = code === frameCode;
      await expect(frame.locator('html')).toHaveAttribute('data-theme', isFrame ? 'light' : 'dark');
      expect((await page.locator('iframe').boundingBox())?.height).toBe(isFrame ? 500 : 320);
      await expect(page).toHaveTitle('Wiki');
      await context.close();
      wiki.close();
    }

    // The picture options apply to the code and to the page.
    const { page } = designer;
    await share.root.locator('summary', { hasText: 'Picture options' }).click();
    await page.getByRole('checkbox', { name: 'Title and verdict' }).click();
    await page.getByRole('checkbox', { name: 'Dark' }).click();
    await share.button('embed').click();
    const clipboard = () => page.evaluate(() => navigator.clipboard.readText());
    await expect.poll(clipboard).toContain('title="Control plane"');
    const [, untitled = ''] = /src="([^"]*)"/.exec(await clipboard()) ?? [];
    await page.goto(untitled);
    await expect(new EmbedPage(page).boxes.filter({ hasText: 'master-1' })).not.toHaveCount(0);
    await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
    expect(await page.content()).not.toMatch(/document\.title|Survives/);
  });
});

test('it loads no part of the editor', async ({ page, baseURL }) => {
  const scripts: string[] = [];
  page.on('response', async (response) => {
    if (response.url().endsWith('.js')) scripts.push(await response.text());
  });
  await page.goto(`${baseURL}embed.html#${word}`);
  await expect(new EmbedPage(page).verdict).toContainText(sentence());
  expect(scripts.filter((text) => text.includes('react-flow__'))).toEqual([]);
  expect(scripts.length).toBeGreaterThan(0);
});
