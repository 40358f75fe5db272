// What Orca needs from the page. These tests check the page, and do not run Orca.
import { expect, test } from '../../support/fixtures.ts';
import { label, namedBy, partOfLabel } from '../../support/labels.ts';

const announcements = 'span[aria-live="polite"]';

test('a search field keeps the focus of a screen reader until a key is pressed', async ({
  designer: { page },
}) => {
  const field = page.getByRole('combobox', namedBy('command-palette:commands.title'));
  const active = page.getByRole('option', { selected: true });
  for (const key of ['ArrowDown', 'm']) {
    await page.keyboard.press('ControlOrMeta+k');
    await expect(field).toBeFocused();
    await expect(active).toBeVisible();
    await expect(field).not.toHaveAttribute('aria-activedescendant');
    await page.keyboard.press(key);
    await expect(field).toHaveAttribute('aria-activedescendant');
    await expect(active).toHaveId((await field.getAttribute('aria-activedescendant')) ?? '');
    await page.keyboard.press('Escape');
    await expect(field).toBeHidden();
  }
});

test('an arrow key in Hosts announces the cell and its error', async ({ unopened: designer }) => {
  const { keyboard } = designer.page;
  const heard = designer.page.locator(announcements);
  await designer.startFrom('stacked-3-zones');
  await designer.openPanel('hosts');
  await designer.hostsCell('Address of master-1').click();
  await keyboard.press('ArrowDown');
  await expect(heard).toHaveText('Address of master-2');

  await keyboard.type('10.0.0.999\n');
  await designer.judged();
  await designer.hostsCell('Address of master-3').click();
  await keyboard.press('ArrowUp');
  await expect(heard).toHaveText(/^Address of master-2\. .*not an IP address/);
});

test('the notice about storage is announced once, and leaves Hosts free at 200% zoom', async ({
  unopened: designer,
}) => {
  const { page } = designer;
  await page.setViewportSize({ width: 640, height: 360 });
  await page.addInitScript((selector) => {
    StorageManager.prototype.persist = () => Promise.resolve(false);
    localStorage['quorate.preferences'] = JSON.stringify({ backupDue: 1 });
    // Records the announcements, because each one replaces the last.
    sessionStorage['heard'] = '';
    let last = '';
    new MutationObserver(() => {
      const text = document.querySelector(selector)?.textContent ?? '';
      if (text !== last) sessionStorage['heard'] += last = text;
    }).observe(document, { subtree: true, childList: true, characterData: true });
  }, announcements);
  await designer.startFrom('stacked-3-zones');
  const title = partOfLabel('app:backup.title');
  const notice = designer.toast(title);
  await expect(notice).toBeVisible();
  // A live region would announce the notice again whenever it reappears.
  await expect(page.locator('[aria-live] li', { hasText: title })).toHaveCount(0);

  await page.keyboard.press('h');
  await expect(designer.panel('hosts')).toBeVisible();
  await expect(notice).toBeHidden();
  await page.keyboard.press('Escape');
  await expect(notice).toBeVisible();
  const heard = await page.evaluate(() => sessionStorage.getItem('heard') ?? '');
  expect(heard.split(label('app:backup.title'))).toHaveLength(2);
});
