import { expectAccessible } from '../../support/expect-accessible.ts';
import { expect, test } from '../../support/fixtures.ts';
import { namedBy } from '../../support/labels.ts';

test('cells are typed over, pasted into and undone, and a wrong one says why', async ({
  unopened: designer,
}) => {
  const { page } = designer;
  const { keyboard } = page;
  const hosts = designer.panel('hosts');
  await designer.startFrom('stacked-3-zones');
  await designer.openPanel('hosts');
  const address = designer.hostsCell('Address of master-1');
  await address.click();
  // A typed wrong address is refused, but a pasted block arrives whole.
  await page.evaluate(() => navigator.clipboard.writeText('10.0.0.300\n10.0.0.22\n'));
  await keyboard.press('Control+v');
  await expect(address).toHaveAccessibleDescription(/10\.0\.0\.300.*not a valid IP address/);
  await expectAccessible(designer, 'a wrong value', '[data-panel=hosts]');
  await designer.openPanel('problems');
  await page.getByRole('button', namedBy('problems:inHosts')).click();
  await expect(address).toBeFocused();

  await page.evaluate(() => navigator.clipboard.writeText('10.0.0.51\n10.0.0.52\n'));
  await keyboard.press('Control+v');
  await expect(designer.hostsCell('Address of master-2')).toHaveValue('10.0.0.52');
  await expect(address).toHaveAttribute('aria-invalid', 'false');
  await keyboard.press('Control+z');
  await expect(address).toHaveValue('10.0.0.300');

  await hosts.getByRole('button', namedBy('hosts:add')).press('Enter');
  await page.getByRole('menuitem', { name: 'Worker' }).press('Enter');
  await expect(designer.hostsCell('Name of worker-4')).toBeFocused();
  await keyboard.type('gpu-1');
  await keyboard.press('Tab');
  await keyboard.press('Tab');
  const zone = hosts.getByRole('combobox', { name: 'Zone of gpu-1' });
  await expect(zone).toBeFocused();
  await zone.selectOption({ label: 'zone-c' });
  await hosts.getByRole('button', namedBy('hosts:menu.label', { name: 'worker-1' })).press('Enter');
  await page.getByRole('menuitem', namedBy('hosts:menu.remove')).press('Enter');
  await expect(designer.hostsCell('Name of worker-2')).toBeFocused();
  await hosts.getByRole('button', namedBy('hosts:copy')).click();
  const copied = await page.evaluate(() => navigator.clipboard.readText());
  expect(copied).toMatch(/^gpu-1\tworker\t.*\tzone-c\t/m);
  expect(copied).not.toContain('worker-1');

  await test.step('a list is typed row by row', async () => {
    const list = ['edge-a', 'edge-b', 'athos', 'porthos'].map(
      (name, at) => [name, `10.0.0.7${at}`] as const,
    );
    await designer.hostsCell('Name of lb-1').click();
    for (const [name, ip] of list) {
      await keyboard.type(name);
      await keyboard.press('Tab');
      await keyboard.type(`${ip}\n`);
    }
    for (const [name, ip] of list)
      await expect(designer.hostsCell(`Address of ${name}`)).toHaveValue(ip);
  });
});
