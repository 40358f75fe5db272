import { readLink } from '../src/design/share/read-link.ts';
import { expectAccessible } from './expect-accessible.ts';
import { expect, test } from './fixtures.ts';
import { label, named } from './labels.ts';
import { bytesOf, DesignerPage } from './pages/designer-page.ts';
import { ExportDriver } from './pages/export-dialog.ts';

const hostile = '<script>alert(1)</script>';

/** Opens the dialog for a design with a hostile name. */
async function exported(designer: DesignerPage): Promise<ExportDriver> {
  const { canvas, page } = designer;
  await designer.startFrom('stacked-3-zones');
  await canvas.rename(canvas.shape('load-balancer', 'lb-1'), hostile);
  const dialog = new ExportDriver(page);
  await designer.press('export');
  await expect(dialog.preview).toBeVisible();
  return dialog;
}

const copied = (designer: DesignerPage): Promise<string> =>
  designer.page.evaluate(() => navigator.clipboard.readText());

test('a picture shows what was chosen, and is copied', async ({ designer }) => {
  const dialog = await exported(designer);
  expect(await dialog.svg()).toContain('10.0.0.21');
  await dialog.root.getByRole('checkbox', named('export:picture.parts.addresses')).click();
  await expect.poll(() => dialog.svg()).not.toContain('10.0.0.21');
  await dialog.root.getByRole('button', named('export:picture.copy')).click();
  const kinds = (): Promise<string[]> =>
    designer.page.evaluate(async () =>
      (await navigator.clipboard.read()).flatMap(({ types }) => types),
    );
  await expect.poll(kinds).toEqual(['image/png']);
});

test('every picture and page opens again as the same design', async ({ designer }) => {
  const dialog = await exported(designer);
  const files: { name: string; content: Buffer }[] = [];
  const keep = async (): Promise<void> => {
    const download = await dialog.download('download');
    files.push({ name: download.suggestedFilename(), content: await bytesOf(download) });
  };
  for (const format of ['SVG', 'PNG', 'PDF', 'draw.io']) {
    await dialog.root.getByRole('radio', { name: format }).click();
    await keep();
  }
  await dialog.show('document');
  await dialog.choose('document.targets.html.name');
  await keep();
  expect(files.map(({ name }) => name)).toEqual(
    ['svg', 'png', 'pdf', 'drawio', 'html'].map((format) => `stacked-3-zones.${format}`),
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

test('the text for a page shows the picture, and has no link to this computer', async ({
  designer,
}) => {
  const dialog = await exported(designer);
  await dialog.show('document');
  await dialog.choose('document.targets.markdown.name');
  await dialog.root.getByRole('checkbox', named('export:document.hosts')).click();
  await dialog.root.getByRole('button', named('export:document.copy')).click();
  await expect.poll(() => copied(designer)).toContain('](stacked-3-zones.svg)');
  expect(await copied(designer)).toContain('| api-vip | 10.0.0.10:6443 |');
  expect(await copied(designer)).not.toContain('http');
  await expect(dialog.root).toContainText(label('export:document.noLink'));
  const picture = await dialog.download('download');
  expect(picture.suggestedFilename()).toBe('stacked-3-zones.svg');

  await dialog.choose('document.targets.mermaid.name');
  const text = dialog.root.getByRole('textbox', named('export:document.mermaidText'));
  await expect(text).toHaveValue(/^```mermaid\nflowchart /);
});

test('configs with examples are a draft, and are downloaded or looked at', async ({ designer }) => {
  await designer.startFrom('stacked-3-zones');
  const dialog = new ExportDriver(designer.page);
  await designer.press('export');
  await dialog.show('configs');
  await expect(dialog.root).toContainText(label('export:configs.draft'));
  await expect(dialog.root).not.toContainText(label('export:configs.ready'));
  await expect(dialog.root).toContainText('Address of api-vip: 10.0.0.10');
  await expect(dialog.root).toContainText('RUNBOOK.md');
  const zip = await dialog.download('configs.downloadDraft');
  expect(zip.suggestedFilename()).toMatch(/\.zip$/);
  await expectAccessible(designer, 'export', '[role=dialog]');
  await dialog.root.getByRole('button', named('export:configs.look')).click();
  await expect(designer.configs.root).toBeVisible();
});

/** The formatted text on the clipboard. */
const formatted = (designer: DesignerPage): Promise<string> =>
  designer.page.evaluate(async () => {
    const [item] = await navigator.clipboard.read();
    return item?.types.includes('text/html') === true
      ? (await item.getType('text/html')).text()
      : '';
  });

test('two clicks copy a page for Word, with its picture and tables', async ({ designer }) => {
  await designer.startFrom('stacked-3-zones');
  await designer.chooseFromMenu('copy-document');
  await expect(designer.toast('Confluence')).toBeVisible();
  const html = await formatted(designer);
  expect(html).toMatch(
    /Survives any one host or zone[^]*<img[^]*What if[^]*10\.0\.0\.10:6443[^]*10250[^]*Open problems/,
  );
  expect(html).not.toContain('href=');
  const png = Buffer.from(/base64,([^"]+)/.exec(html)?.[1] ?? '', 'base64');
  expect(png.readUInt32BE(16)).toBeGreaterThanOrEqual(1400);
  expect(await copied(designer)).toMatch(/^# Three masters/);
});

test.describe('on a server for others', () => {
  test.use({ provoked: /^left the origin: http:\/\/plain-http\.test\// });

  test('a page is copied with a link', async ({ page, baseURL }) => {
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
    await dialog.show('document');
    await expect(dialog.root.getByRole('table').first()).toBeVisible();
    await dialog.root.getByRole('button', named('export:document.copyPage')).click();
    await expect(designer.toast('Confluence')).toBeVisible();
    await page.goto(address.href);
    const link = /href="http:\/\/plain-http\.test\/#([^"]+)"/.exec(await formatted(designer))?.[1];
    expect(readLink(link ?? '')).toMatchObject({ ok: true });
  });
});

test('the connections are a table, a CSV file and Markdown', async ({ designer }) => {
  const dialog = await exported(designer);
  await dialog.show('document');
  await expect(dialog.root.getByRole('table').first()).toBeVisible();
  await expectAccessible(designer, 'document', '[role=dialog]');
  await dialog.choose('document.targets.connections.name');
  await expect(dialog.root.getByRole('row', { name: /VRRP/ })).toContainText(hostile);
  const file = await dialog.download('document.downloadCsv');
  expect(file.suggestedFilename()).toBe('stacked-3-zones-connections.csv');
  expect((await bytesOf(file)).toString()).toContain('lb-2,10.0.0.12,master-1,10.0.0.21,6443,TCP');
  await dialog.root.getByRole('button', named('export:document.copyMarkdown')).click();
  await expect.poll(() => copied(designer)).toContain('| 2380 | TCP |');
});

test('pictures show a simulation only while its switch is on, and links never', async ({
  designer,
}) => {
  await designer.startFrom('stacked-3-zones');
  await designer.simulation.begin();
  await designer.simulation.strip.getByRole('button', { name: 'zone-a' }).click();
  const dialog = new ExportDriver(designer.page);
  await designer.press('export');
  await expect.poll(() => dialog.svg()).toContain('zone-a is lost');
  await dialog.show('link');
  await expect(dialog.root).toContainText(label('export:link.ownComputer'));
  await expect.poll(() => dialog.svg()).toContain('Survives');
  await dialog.show('picture');
  await dialog.root.getByRole('checkbox', named('export:failures')).click();
  expect((await bytesOf(await dialog.download('download'))).toString()).not.toContain('is lost');
});
