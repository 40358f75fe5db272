import { expect, type Locator, type Page } from '@playwright/test';
import { testIds } from '../../src/page/ui/test-ids.ts';
import { bytesOf, type DesignerPage } from './pages/designer-page.ts';
import { readZip } from './zip.ts';

export const cards = [
  'load-balancer',
  'load-balancer',
  'control-plane',
  'control-plane',
  'control-plane',
] as const;
export type PaletteCard = (typeof cards)[number];

interface Hand {
  readonly add: (card: PaletteCard) => Promise<void>;
  readonly press: (button: Locator) => Promise<void>;
}

export const buttonNamed = (page: Page, name: string): Locator =>
  page.getByRole('button', { name, exact: true });

/** From an empty page to the verdict, to Mermaid and to the zip. Each use of the hand is one action. */
export async function drawAndExport(
  designer: DesignerPage,
  { add, press }: Hand,
  etcd: string,
): Promise<void> {
  const { page, verdict, canvas } = designer;
  for (const card of cards) {
    await add(card);
    await designer.judged();
    await expect(verdict.root.getByTestId(testIds.nextStep)).toContainText('Next: ');
    await expect(verdict.counts).toHaveText('Problems');
    await expect(designer.view.or(designer.inspector.root)).toHaveCount(0);
  }
  await press(buttonNamed(page, etcd));
  await expect(verdict.sentence).toHaveText('Survives the loss of any one host');
  await expect(canvas.shape('vip', 'api-vip')).toBeAttached();
  await expect(verdict.counts).toHaveText('Problems');

  await press(page.locator('[data-action=show-mermaid]'));
  await expect(designer.mermaid.picture).toBeVisible();
  await press(buttonNamed(page, 'Copy'));
  await expect(buttonNamed(page, 'Copied')).toBeVisible();
  const text = await designer.mermaid.copied();
  expect(text).toMatch(/^---\ntitle: .*\n---\nflowchart [^]*master-1[^]*api-vip/);
  expect(text).not.toContain('%% quorate');

  await press(page.locator('[data-action=show-files]'));
  await expect(designer.files.state).toContainText('Draft:');
  const download = page.waitForEvent('download');
  await press(buttonNamed(page, 'Download draft'));
  const zip = await download;
  const title = etcd === 'On the masters' ? 'Three-masters' : 'Three-masters-with-external-etcd';
  expect(zip.suggestedFilename()).toBe(`${title}-configs-draft.zip`);
  const files = [...readZip(await bytesOf(zip))];
  const haproxy = files.find(([path]) => path.endsWith('lb-2/etc/haproxy/haproxy.cfg'));
  expect(haproxy?.[1].text).toMatch(/server master-3 192\.0\.2\./);
}

export const mouseOf = ({ canvas }: DesignerPage): Hand => ({
  add: (card) => canvas.dropFromPalette(card, { x: 900, y: 120 }),
  press: (each) => each.click(),
});
