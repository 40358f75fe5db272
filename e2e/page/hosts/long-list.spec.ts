import { mostHostsWithoutWorker } from '../../../src/page/platform/react/long-edit.ts';
import { expect, test } from '../../support/fixtures.ts';
import { namedBy } from '../../support/labels.ts';

test('a long list is read in a worker, and only its latest text is applied', async ({
  designer,
}) => {
  const { page } = designer;
  const dialog = page.getByRole('dialog');
  const count = mostHostsWithoutWorker + 10;
  const rows = Array.from({ length: count }, (_, at) => `n${at},${at < 3 ? 'master' : 'worker'}`);
  const list = ['name,role', ...rows].join('\n');
  await designer.dropFiles({ name: 'hosts.csv', content: list });
  await expect(dialog.getByRole('button', namedBy('hosts:paste.apply', { count }))).toBeEnabled();
  await dialog.locator('textarea').press('ControlOrMeta+End');
  await page.keyboard.insertText('\nlast,worker');
  await dialog.getByRole('button', namedBy('hosts:paste.apply', { count: count + 1 })).click();
  await expect(dialog).toHaveCount(0);
  expect((await designer.topology()).hosts).toHaveLength(count + 1);
  await designer.press('undo');
  expect((await designer.topology()).hosts).toHaveLength(0);
});
