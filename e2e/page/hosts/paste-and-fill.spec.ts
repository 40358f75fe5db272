import { topology } from '../../../src/testing/topology-builder.ts';
import { expectAccessible } from '../../support/expect-accessible.ts';
import { expect, test } from '../../support/fixtures.ts';
import { label, namedBy, partOfLabel } from '../../support/labels.ts';

test('rows of a spreadsheet are looked at, applied as one step and undone', async ({
  unopened: designer,
}) => {
  const { page } = designer;
  await designer.startFrom('stacked');
  await designer.openPanel('hosts');
  const names = designer.panel('hosts').getByRole('rowheader', { name: /^m\d$/ });
  await page.getByRole('button', namedBy('hosts:paste.open')).click();
  const dialog = page.getByRole('dialog');
  await dialog
    .getByRole('textbox', namedBy('hosts:paste.text'))
    .fill(
      '可用区\t主机名\t角色\tIP地址\na\tm1\tmaster, etcd\t10.0.0.11\nb\tm2\tmaster, etcd\t10.0.0.12\nc\tm3\tmaster, etcd\t10.0.0.13\nc\tm4\twizard\t10.0.0.14',
    );
  await dialog.getByRole('radio', namedBy('hosts:listUse.add')).click();
  await expectAccessible(designer, 'rows to paste', '[role=dialog]');
  await expect(dialog.getByRole('row', { name: /wizard is not a role/ })).toBeVisible();
  await expect(
    dialog.getByText(partOfLabel('hosts:paste.counts', { add: 3, change: 0, same: 0 })),
  ).toBeVisible();
  await expect(dialog.getByText(partOfLabel('hosts:paste.leftOut', { count: 1 }))).toBeVisible();
  await dialog.getByRole('button', namedBy('hosts:paste.apply', { count: 3 })).click();
  await expect(dialog).toHaveCount(0);
  await expect(names).toHaveCount(3);
  await page.keyboard.press('Control+z');
  await expect(names).toHaveCount(0);

  // Rows on the clipboard come to the same dialog wherever they are pasted on the page.
  await page.evaluate(() => navigator.clipboard.writeText('m9,10.0.0.9,worker'));
  await designer.canvas.root.click({ position: { x: 5, y: 5 } });
  await page.keyboard.press('Control+v');
  await expect(dialog.getByRole('textbox', namedBy('hosts:paste.text'))).toHaveValue(
    'm9,10.0.0.9,worker',
  );
  await dialog.getByRole('textbox', namedBy('hosts:paste.text')).fill('zone\tip\na\t10.0.0.1');
  await expect(dialog.getByRole('alert')).toBeVisible();
  await expect(dialog.getByRole('button', namedBy('hosts:paste.applyNone'))).toBeDisabled();

  // Merged cells come as one value with empty ones below it, and so does a missing zone.
  await dialog
    .getByRole('textbox', namedBy('hosts:paste.text'))
    .fill('zone\tname\nzone-a\tm1\n\tm2');
  const second = dialog.getByRole('row', { name: /m2/ });
  await expect(second).not.toContainText('zone-a');
  await dialog.getByRole('checkbox', namedBy('hosts:paste.merged.places')).click();
  await expect(second).toContainText('zone-a');

  // So do those of a file.
  await page.keyboard.press('Escape');
  await designer.dropFiles({ name: 'hosts.csv', content: 'name,ip\nm9,10.0.0.9\n' });
  await dialog.getByRole('button', namedBy('hosts:paste.apply', { count: 1 })).click();
  await expect(names).toHaveCount(1);
});

test('a hosts file that is pasted twice is listed once, with guessed roles', async ({
  unopened: designer,
}) => {
  const { page } = designer;
  await designer.startFrom('stacked');
  await page.evaluate(() =>
    navigator.clipboard.writeText(
      '127.0.0.1 localhost\n10.0.0.1 cp1.lan cp1\n10.0.0.2 cp2.lan cp2\n',
    ),
  );
  await designer.canvas.root.click({ position: { x: 5, y: 5 } });
  await page.keyboard.press('Control+v');
  const field = page.getByRole('dialog').getByRole('textbox', namedBy('hosts:paste.text'));
  const once = await field.inputValue();
  await field.press('Control+v');
  await expect(field).toHaveValue(once);
  await expect(page.getByRole('dialog')).toContainText(label('hosts:paste.byName'));
  await page.keyboard.press('Escape');
  await expect(page.getByRole('dialog')).toHaveCount(0);

  await test.step('any text with addresses opens the dialog, and Apply waits for a location', async () => {
    await page.evaluate(() => navigator.clipboard.writeText('ash is at (10.0.0.1)'));
    await designer.canvas.root.click({ position: { x: 5, y: 5 } });
    await page.keyboard.press('Control+v');
    const dialog = page.getByRole('dialog');
    const rows = ['nuc1', 'nuc1', 'nuc2'].map(
      (node, at) => `s${at},master+etcd,10.0.0.1${at},${node}`,
    );
    await dialog
      .getByRole('textbox', namedBy('hosts:paste.text'))
      .fill(['Name,Role,IP,Node', ...rows, 'api,kube-vip,10.0.0.9,'].join('\n'));
    await dialog.getByRole('radio', namedBy('hosts:listUse.replace')).click();
    const apply = dialog.getByRole('button', namedBy('hosts:paste.apply', { count: 4 }));
    await expect(apply).toBeDisabled();
    await dialog.getByRole('combobox', namedBy('hosts:paste.fields.hypervisor')).first().click();
    await page.getByRole('option', { name: 'Node', exact: true }).click();
    await apply.click();
    await expect(page.getByText('Fails if nuc1 is lost').first()).toBeVisible();
  });
});

test('a thousand hosts get their addresses, and only the rows in view are drawn', async ({
  designer,
}) => {
  const { page } = designer;
  const design = topology()
    .stacked(3)
    .loadBalancers(2)
    .vip('')
    .workers(995)
    .cluster({ endpoint: '' })
    .build();
  for (const host of design.hosts) host.addresses = [];
  for (const cluster of design.etcdClusters) cluster.backupTarget = 'backup.shop.internal';
  await designer.dropFiles({ name: 'large.json', content: JSON.stringify(design) });
  await expect(designer.designName).toHaveAttribute('data-stored-name', design.metadata.name);
  await designer.openPanel('hosts');
  const hosts = designer.panel('hosts');
  await expect(hosts).toContainText(label('hosts:footer.count', { count: 1001 }));
  expect(await hosts.getByRole('row').count()).toBeLessThan(100);
  await hosts.getByRole('rowheader').nth(19).scrollIntoViewIfNeeded();
  await hosts.getByRole('rowheader').nth(19).hover();
  await page.mouse.wheel(0, 20_000);
  await expect(hosts.getByRole('rowheader', { name: /\D51\d$/ }).first()).toBeAttached();
  await designer.hostsCell('Host subnet').click();
  await page.keyboard.type('10.20.0.0/16\n');
  await hosts.getByRole('button', namedBy('hosts:keep')).click();
  await expect(hosts).toContainText(label('hosts:footer.done'));
});

test('a long address hides the note of a VIP wholly, instead of cutting it', async ({
  unopened: designer,
}) => {
  const { page, canvas } = designer;
  await designer.startFrom('stacked-3-zones');
  const vip = canvas.shape('vip', 'api-vip');
  // Whether the lines of the note are inside its box. A cut note has both answers.
  const lines = () =>
    vip.getByText('held by one load balancer').evaluate((note) => {
      const text = document.createRange();
      text.selectNodeContents(note);
      const { bottom } = note.getBoundingClientRect();
      const shown = [...text.getClientRects()].map(({ y, height }) => y + height / 2 < bottom);
      return [...new Set(shown)];
    });
  // Whether the note fits next to the short address depends on the fonts of the computer.
  expect(await lines()).toHaveLength(1);
  await designer.openPanel('hosts');
  await page
    .getByRole('textbox', { name: 'Address of api-vip' })
    .fill('2001:db8:1000:2000:3000:4000:5000:100');
  await page.keyboard.press('Enter');
  await expect(vip).toContainText('2001:db8');
  expect(await lines()).toEqual([false]);
});

test('the line leads on after IPv6 addresses, and to the cell of a duplicate', async ({
  unopened: designer,
}) => {
  const { page, verdict } = designer;
  const hosts = designer.panel('hosts');
  const address = (name: string) => hosts.getByRole('textbox', { name: `Address of ${name}` });
  await designer.startFrom('stacked-3-zones');
  await designer.openPanel('hosts');
  await designer.hostsCell('Host subnet').click();
  await page.keyboard.type('fd00:20::/64\n');
  await hosts.getByRole('button', namedBy('hosts:keep')).click();
  await expect(verdict.sentence).toContainText('master-1, master-2, master-3');
  await verdict.root.getByRole('button', { name: 'Use IPv6 for pods and services' }).click();
  await expect(verdict.sentence).toContainText('Survives');

  await address('master-2').fill(await address('master-1').inputValue());
  await page.keyboard.press('Enter');
  await verdict.root.getByRole('button', { name: 'Fix the value' }).click();
  await expect(hosts.locator(':focus')).toHaveAttribute('aria-invalid', 'true');
});

test('three answers make a list in another language right', async ({ unopened: designer }) => {
  const { page } = designer;
  await designer.startFrom('stacked');
  await designer.dropFiles({
    name: 'hosts.csv',
    content:
      'name,role,ip,CPD\na1,Maestro,10.7.0.1,Madrid\na2,Maestro,10.7.0.2,Madrid\na3,Maestro,10.7.0.3,Toledo\nk8s-api,Flotante,10.7.0.9,',
  });
  const dialog = page.getByRole('dialog').first();
  const choose = async (name: string, option: string): Promise<void> => {
    await dialog.getByRole('combobox', { name, exact: true }).click();
    await page.getByRole('option', { name: option, exact: true }).click();
  };
  await choose('Maestro', 'Master + etcd');
  await dialog.getByRole('radio', namedBy('hosts:listUse.replace')).click();
  await choose('Address', '10.7.0.9');
  await expect(dialog.getByRole('checkbox', namedBy('hosts:noZone'))).not.toBeChecked();
  await choose('Zone', 'CPD');
  await expect(dialog.getByRole('checkbox', namedBy('hosts:ask.noOther'))).toBeChecked();
  await dialog.getByRole('button', namedBy('hosts:paste.apply', { count: 4 })).click();
  await expect(designer.verdict.sentence).toContainText('Madrid');
});
