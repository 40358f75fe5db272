import { marked } from 'marked';
import { expect, test } from '../../support/fixtures.ts';
import { ExportDriver } from '../../support/pages/export-dialog.ts';
import { bytesOf, type DesignerPage } from '../../support/pages/designer-page.ts';

/** The review that Export downloads. */
async function download(designer: DesignerPage) {
  const { page } = designer;
  await designer.press('export');
  const file = await new ExportDriver(page).download('review');
  await page.keyboard.press('Escape');
  return { name: file.suggestedFilename(), text: (await bytesOf(file)).toString('utf8') };
}

const headings = (text: string, level: number): string[] =>
  marked
    .lexer(text)
    .flatMap((token) =>
      token.type === 'heading' && token['depth'] === level ? [String(token['text'])] : [],
    );

test('downloads the review of the current design', async ({ unopened: designer }) => {
  await designer.startFrom('stacked-3-zones');
  const before = await download(designer);
  expect(before.name).toBe('Three-masters-in-three-zones-review.md');
  expect(headings(before.text, 1)).toEqual(['Design review: Three masters in three zones']);
  expect(headings(before.text, 2)).toHaveLength(11);
  expect(before.text).toMatch(/\| 1 \| 8 \| /);
  expect(before.text).toContain('[picture]: data:image/svg+xml;base64,');
  expect(before.text).toContain('```mermaid');

  const { canvas } = designer;
  await canvas.rename(canvas.shape('host', 'master-3'), 'Not A Host');
  await designer.judged();
  const { text } = await download(designer);
  expect(text).toMatch(/^- .*`naming\/hostname-invalid`$/m);
  expect(await download(designer)).toMatchObject({ text });
});

test('is written in the language of the page', async ({ unopened: designer }) => {
  await designer.startFrom('stacked-3-zones');
  await designer.switchLanguage();
  await designer.press('export');
  const dialog = designer.page.getByRole('dialog');
  await dialog.getByText('文档和表格').click();
  const started = designer.page.waitForEvent('download');
  await dialog.getByRole('button', { name: '下载 设计评审报告' }).click();
  const text = (await bytesOf(await started)).toString('utf8');
  expect(headings(text, 1)).toEqual(['设计评审：3 个 master，分布在 3 个可用区']);
});
