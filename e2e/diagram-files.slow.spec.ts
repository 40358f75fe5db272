import { expect, test } from './fixtures.ts';
import { named } from './labels.ts';
import { bytesOf, type DesignerPage } from './pages/designer-page.ts';

const hostile = '<script>alert(1)</script>';

test.beforeEach(async ({ designer }) => {
  const { canvas, diagram } = designer;
  await designer.startFrom('stacked-3-zones');
  await canvas.rename(canvas.shape('load-balancer', 'lb-1'), hostile);
  await designer.openPanel('mermaid');
  await diagram.show('cluster');
});

async function file(
  designer: DesignerPage,
  format: 'svg' | 'png',
): Promise<{ name: string; bytes: Buffer }> {
  const download = await designer.diagram.download(format);
  return { name: download.suggestedFilename(), bytes: await bytesOf(download) };
}

/** Opens a file in an empty designer; what is there then is what was before. */
async function opensAgain(
  designer: DesignerPage,
  { name, bytes }: { name: string; bytes: Buffer },
): Promise<void> {
  const before = await designer.saveFile();
  await designer.press('new-design');
  await expect(designer.canvas.shapes('host')).toHaveCount(0);
  await designer.openFiles({ name, content: bytes });
  await expect(designer.canvas.shapes('host')).not.toHaveCount(0);
  expect(await designer.saveFile()).toEqual(before);
}

test('SVG and PNG have the chosen theme and size, and open as the same design', async ({
  designer,
}) => {
  test.slow();
  await designer.diagram.chooseTheme('Both');
  const svg = await file(designer, 'svg');
  expect(svg.name).toBe('stacked-3-zones-cluster.svg');
  const markup = svg.bytes.toString('utf8');
  expect(markup).toMatch(/^<svg\b/);
  expect(markup).toContain('<text');
  expect(markup).toContain('master-1');
  expect(markup).toContain('&lt;script&gt;alert(1)');
  expect(markup).not.toMatch(/<script|<foreignObject|\son\w+=/i);
  expect(markup).toContain('@media (prefers-color-scheme: dark)');
  await opensAgain(designer, svg);

  await designer.openPanel('mermaid');
  await designer.diagram.show('cluster');
  const { diagram, page } = designer;
  const button = diagram.root.getByRole('button', named('diagram:download'));
  await button.focus();
  await page.keyboard.press('Enter');
  await expect(page.getByRole('menuitem', named('diagram:formats.svg'))).toBeFocused();
  await page.keyboard.press('ArrowDown');
  await expect(page.getByRole('menuitem', named('diagram:formats.png'))).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(button).toBeFocused();

  await button.click();
  await page.getByRole('menuitemradio', { name: '3×' }).click();
  const [, , , width, height] = /viewBox="(\S+) (\S+) (\S+) (\S+)"/.exec(markup) ?? [];
  const png = await file(designer, 'png');
  expect(png.bytes.subarray(0, 8).toString('latin1')).toBe('\x89PNG\r\n\x1a\n');
  expect(png.bytes.readUInt32BE(16)).toBe(Math.round(Number(width) * 3));
  expect(png.bytes.readUInt32BE(20)).toBe(Math.round(Number(height) * 3));
  await opensAgain(designer, png);
});
