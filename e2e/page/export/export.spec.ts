import { decodeShareLink } from '../../../src/design/share/decode-share-link.ts';
import type { Topology } from '../../../src/design/model/topology.ts';
import { expectAccessible } from '../../support/expect-accessible.ts';
import { expect, test } from '../../support/fixtures.ts';
import { label, namedBy } from '../../support/labels.ts';
import { bytesOf, DesignerPage, designOfTemplate } from '../../support/pages/designer-page.ts';
import { ExportDriver } from '../../support/pages/export-dialog.ts';

const hostile = '<script>alert(1)</script>';

/** Opens the dialog for a design with a hostile name. */
async function exported(designer: DesignerPage): Promise<ExportDriver> {
  const { canvas, page } = designer;
  await designer.startFrom('stacked-3-zones');
  // Pictures leave out the example addresses.
  await designer.openPanel('hosts');
  const address = page.getByRole('textbox', { name: 'Address of master-2', exact: true });
  await address.fill('10.0.0.29');
  await address.press('Enter');
  await canvas.rename(canvas.shape('load-balancer', 'lb-1'), hostile);
  const dialog = new ExportDriver(page);
  await designer.press('export');
  await expect(dialog.preview).toBeVisible();
  return dialog;
}

const copied = (designer: DesignerPage): Promise<string> =>
  designer.page.evaluate(() => navigator.clipboard.readText());

test('a picture shows what was chosen, and is copied', async ({ unopened: designer }) => {
  const dialog = await exported(designer);
  expect(await dialog.svg()).toContain('10.0.0.29');
  await expectAccessible(designer, 'export', '[role=dialog]');
  await dialog.root.getByText(label('export:picture.options')).click();
  await dialog.root.getByRole('checkbox', namedBy('export:picture.parts.addresses')).click();
  await expect.poll(() => dialog.svg()).not.toContain('10.0.0.29');
  await dialog.button('picture').click();
  const kinds = (): Promise<string[]> =>
    designer.page.evaluate(async () =>
      (await navigator.clipboard.read()).flatMap(({ types }) => types),
    );
  await expect.poll(kinds).toEqual(['image/png']);

  await test.step('a picture has no design, and says how to make one that opens', async () => {
    const content = await bytesOf(await dialog.download('picture', 'PNG'));
    await designer.page.keyboard.press('Escape');
    await designer.openFiles({ name: 'a.png', content });
    await expect(designer.toast(label('export:picture.carry'))).toBeVisible();
  });
});

test('Mermaid is the text of its panel, and a page for Word is in a fold', async ({
  unopened: designer,
}) => {
  await designer.startFrom('stacked-3-zones');
  await designer.openPanel('mermaid');
  await designer.mermaid.option('markdown').click();
  const ofPanel = await designer.mermaid.copy();
  await designer.page.evaluate(() => navigator.clipboard.writeText(''));
  await designer.press('export');
  const dialog = new ExportDriver(designer.page);
  await dialog.button('mermaid').click();
  await expect.poll(() => copied(designer)).toBe(ofPanel);
  await expect(dialog.button('document')).toBeHidden();
  await dialog.showMore();
  await expectAccessible(designer, 'all exports', '[role=dialog]');

  await test.step('More copies a page for Word, with its picture and tables', async () => {
    await dialog.button('page').click();
    await expect(designer.toast('Confluence')).toBeVisible();
    const html = await formatted(designer);
    expect(html).toMatch(
      /Survives the loss of any one host or zone[^]*<img[^]*What if[^]*Machines[^]*Network[^]*10250[^]*Open problems/,
    );
    expect(html).not.toContain('href=');
    const png = Buffer.from(/base64,([^"]+)/.exec(html)?.[1] ?? '', 'base64');
    expect(png.readUInt32BE(16)).toBeGreaterThanOrEqual(1400);
    expect(await copied(designer)).toMatch(/^# Three masters/);
  });
});

/** A template named `shop`, with this address for master-2. */
function shopWith(address: string): Topology {
  const design = designOfTemplate('stacked-3-zones');
  design.metadata.name = 'shop';
  design.hosts.find(({ name }) => name === 'master-2')!.addresses = [address];
  return design;
}

for (const [kind, address, warning] of [
  ['a draft', '10.0.0.22', 'files:next.draft'],
  ['a design with an error', '10.0.0.999', 'files:next.broken'],
] as const) {
  test(`the zip of ${kind} has the warnings and the bytes of Files`, async ({
    unopened: designer,
  }) => {
    const { files, page } = designer;
    await designer.startWith(shopWith(address));
    await designer.openPanel('files');
    const state = await files.state.innerText();
    const ofFiles = await bytesOf(await files.downloadZip());
    await designer.press('export');
    const { root } = new ExportDriver(page);
    await expect(root).toContainText(state);
    await expect(root).toContainText(label(warning));
    const started = page.waitForEvent('download');
    await root.getByRole('button', namedBy('files:downloadDraft')).click();
    const zip = await started;
    expect(zip.suggestedFilename()).toBe('shop-configs-draft.zip');
    expect((await bytesOf(zip)).equals(ofFiles)).toBe(true);
    await new ExportDriver(page).showMore();
    const second = page.waitForEvent('download');
    await root.getByRole('button', { name: 'Download Install scripts' }).click();
    expect((await second).suggestedFilename()).toBe('shop-draft.zip');
    expect((await bytesOf(await second)).includes('RUNBOOK.md')).toBe(true);
  });
}

for (const viewport of [
  { width: 1280, height: 720 },
  { width: 390, height: 844 },
])
  test(`at ${viewport.width} px, the four outputs are in view, and stay put while the zip loads`, async ({
    unopened: designer,
  }) => {
    const { page } = designer;
    await designer.startWith(shopWith('10.0.0.999'));
    await page.setViewportSize(viewport);
    // Records the layout after every change of the dialog, and so also before the zip has loaded.
    const layouts = await page.evaluateHandle(() => {
      const seen = new Set<string>();
      new MutationObserver(() => {
        const buttons = document.querySelectorAll<HTMLElement>('[role=dialog] button:has(svg)');
        const places = Array.from(buttons, ({ offsetLeft, offsetTop }) => [offsetLeft, offsetTop]);
        if (places.length > 4) seen.add(places.join(' '));
      }).observe(document.body, { subtree: true, childList: true });
      return seen;
    });
    await designer.press('export');
    const dialog = new ExportDriver(page);
    await expect(dialog.root).toContainText(label('files:next.broken'));
    for (const shown of [
      dialog.root.getByRole('button', namedBy('files:downloadDraft')),
      ...(['mermaid', 'picture', 'design'] as const).map((way) => dialog.button(way)),
      dialog.preview,
      dialog.root.getByText(label('export:picture.withoutDesign')),
      dialog.root.getByText(label('export:documents.name')).last(),
    ])
      await expect(shown).toBeInViewport({ ratio: 1 });
    expect(await layouts.evaluate((seen) => [...seen])).toHaveLength(1);
  });

test('documents and tables are downloaded, and on request carry the design', async ({
  unopened: designer,
}) => {
  const dialog = await exported(designer);
  const page = await dialog.download('document');
  expect(page.suggestedFilename()).toBe('Three-masters-in-three-zones.md');
  const text = (await bytesOf(page)).toString();
  expect(text).toContain('| master-2 | 10.0.0.29 |');
  expect(text).toMatch(/```mermaid\n(?:---\ntitle: .*\n---\n)?flowchart TD/);
  expect(text).not.toContain('http://');
  const table = await dialog.download('table');
  expect(table.suggestedFilename()).toBe('Three-masters-in-three-zones-connections.csv');
  expect((await bytesOf(table)).toString()).toContain(
    '10.0.0.11 10.0.0.12,all masters,10.0.0.30 10.0.0.29 10.0.0.31,6443,TCP',
  );
  await dialog.root.getByRole('combobox', namedBy('export:table.which')).click();
  await designer.page.getByRole('option', { name: 'Machine list' }).click();
  await dialog.root.getByRole('button', namedBy('export:table.copy')).click();
  await expect.poll(() => copied(designer)).toMatch(/^Role,Hosts,Addresses,/);

  await test.step('on request, every picture and page opens again as the same design', async () => {
    await dialog.includeDesign();
    const files: { name: string; content: Buffer }[] = [];
    for (const format of ['SVG', 'PNG', 'PDF', 'draw.io', 'HTML']) {
      const download = await dialog.download(format === 'HTML' ? 'document' : 'picture', format);
      files.push({ name: download.suggestedFilename(), content: await bytesOf(download) });
    }
    expect(files.map(({ name }) => name)).toEqual(
      ['svg', 'png', 'pdf', 'drawio', 'html'].map(
        (format) => `Three-masters-in-three-zones.${format}`,
      ),
    );
    await designer.page.keyboard.press('Escape');
    const before = await designer.saveFile();
    for (const file of files) {
      expect(file.content.toString('latin1')).not.toMatch(/<script|\son\w+=/i);
      await designer.press('new-design');
      await expect(designer.canvas.shapes('host')).toHaveCount(0);
      await designer.openFiles(file);
      await expect(designer.canvas.shapes('host')).not.toHaveCount(0);
      expect(await designer.saveFile(), file.name).toEqual(before);
    }
  });
});

/** The formatted text on the clipboard. */
const formatted = (designer: DesignerPage): Promise<string> =>
  designer.page.evaluate(async () => {
    const [item] = await navigator.clipboard.read();
    return item?.types.includes('text/html') === true
      ? (await item.getType('text/html')).text()
      : '';
  });

test.describe('on a server for others', () => {
  test.use({ provoked: /^left the origin: http:\/\/plain-http\.test\// });

  test('on request, a page is copied with a link', async ({ page, baseURL }) => {
    // The same server under another name, where the browser also has no modern clipboard.
    const address = new URL(baseURL ?? '');
    await page.route('http://plain-http.test/**', async (route) => {
      const url = new URL(new URL(route.request().url()).pathname, address).href;
      await route.fulfill({ response: await route.fetch({ url, headers: {} }) });
    });
    await page.goto('http://plain-http.test/');
    const designer = new DesignerPage(page);
    await designer.startFrom('stacked-3-zones');
    const dialog = new ExportDriver(page);
    await designer.press('export');
    await dialog.includeDesign();
    await dialog.showMore();
    await dialog.button('page').click();
    await expect(designer.toast('Confluence')).toBeVisible();
    await page.goto(address.href);
    const link = /href="http:\/\/plain-http\.test\/#([^"]+)"/.exec(await formatted(designer))?.[1];
    expect(decodeShareLink(link ?? '')).toMatchObject({ ok: true });
  });
});

test('pictures show a simulation only while its switch is on', async ({ unopened: designer }) => {
  await designer.startFrom('stacked-3-zones');
  await designer.simulation.begin();
  await designer.simulation.ask('zone-a');
  const dialog = new ExportDriver(designer.page);
  await designer.press('export');
  await expect.poll(() => dialog.svg()).toContain('is lost');
  await dialog.root.getByRole('checkbox', namedBy('export:picture.failures')).click();
  const file = await dialog.download('picture', 'SVG');
  expect((await bytesOf(file)).toString()).not.toContain('is lost');
});
