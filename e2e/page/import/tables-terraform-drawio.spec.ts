import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate';
import { awsResources, shownState } from '../../../src/testing/imports/terraform-state.ts';
import { buildWorkbook } from '../../../src/testing/imports/workbook.ts';
import { expectAccessible } from '../../support/expect-accessible.ts';
import { expect, test } from '../../support/fixtures.ts';
import { label, namedBy } from '../../support/labels.ts';

test('a workbook shows its rows first, and a column can be reassigned', async ({ designer }) => {
  const { page } = designer;
  const content = buildWorkbook({
    Hosts: [
      ['Servers of the new cluster'],
      ['Name', 'Role', 'IP', 'Floor'],
      ['m1', 'master', '10.0.0.11', 'north'],
      ['m2', 'master', '10.0.0.12', 'south'],
    ],
  });
  await designer.dropFiles({ name: 'hosts.xlsx', content });
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('combobox', namedBy('hosts:paste.column', { number: 4 })).click();
  await page.getByRole('option', { name: label('hosts:paste.fields.zone'), exact: true }).click();
  await dialog.getByRole('button', namedBy('hosts:paste.apply', { count: 2 })).click();
  await expect(designer.canvas.shapes('control-plane')).toHaveCount(2);
  const { failureDomains } = await designer.topology();
  expect(failureDomains.map(({ name }) => name)).toEqual(['north', 'south']);
});

test('the preview names a hidden row, and one tick confirms it with the names of the masters', async ({
  designer,
}) => {
  const rows = ['prod-1', 'prod-2', 'test-1', 'prod-3'].map((name, at) => [
    name,
    'master',
    `10.0.0.1${at}`,
  ]);
  const parts = unzipSync(buildWorkbook({ Hosts: [['Name', 'Role', 'IP'], ...rows] }));
  const sheet = 'xl/worksheets/sheet0.xml';
  parts[sheet] = strToU8(strFromU8(parts[sheet]!).replace('<row r="5"', '$& hidden="1"'));
  await designer.dropFiles({ name: 'hosts.xlsx', content: zipSync(parts) });
  const dialog = designer.page.getByRole('dialog');
  await expect(dialog).toContainText('The hidden or struck-through row 5 was not used.');
  const apply = dialog.getByRole('button', namedBy('hosts:paste.apply', { count: 3 }));
  await expect(dialog).toContainText('assumes that they belong to one cluster');
  const confirm = dialog.getByRole('checkbox', namedBy('hosts:paste.confirm'));
  await expect(confirm).not.toBeChecked();
  await expectAccessible(designer, 'points to confirm', '[role=dialog]');
  await confirm.click();
  await dialog.getByRole('textbox', namedBy('hosts:paste.text')).press('Control+End');
  await designer.page.keyboard.press('Enter');
  await expect(confirm).not.toBeChecked();
  await confirm.click();
  await apply.click();
  await expect(designer.canvas.shapes('control-plane')).toHaveCount(3);
  expect((await designer.topology()).checks.leftOut).toBeUndefined();
});

test('a page with a table keeps its configs', async ({ designer }) => {
  const rows = [1, 2, 3].map((n) => `| m${n} | 10.0.0.1${n} | master |\n`).join('');
  const config = 'listen k8s-api\n  bind *:6443\n  server m1 10.0.0.11:6443 check\n';
  const content = `| Name | IP | Role |\n|-|-|-|\n${rows}\n\`\`\`\n${config}\`\`\`\n`;
  await designer.dropFiles({ name: 'cluster.md', content });
  await expect(designer.canvas.shapes('load-balancer')).toHaveCount(1);
});

test('a Terraform state gives its masters and zones, and no secret', async ({ designer }) => {
  const host = { user_data: 'kubeadm join 10.99.0.7:6443 --token CANARY' };
  const content = shownState(...awsResources({ zones: ['eu-west-1a', 'eu-west-1b'], host }));
  await designer.dropFiles({ name: 'cluster.json', content });
  await expect(designer.canvas.shapes('control-plane')).toHaveCount(3);
  await expect(designer.page.getByText(/Fails if eu-west-1a is lost/).first()).toBeVisible();
  const stored = async (): Promise<string> =>
    JSON.stringify(await designer.page.context().storageState({ indexedDB: true }));
  await expect.poll(stored).toContain('eu-west-1a');
  expect(await stored()).not.toMatch(/CANARY|10\.99\./);
});

test('a draw.io drawing gives its masters', async ({ designer }) => {
  const cells = [1, 2, 3].map(
    (n) =>
      `<mxCell id="m${n}" value="Kubernetes master ${n}" vertex="1"><mxGeometry x="${100 * n}" width="80" height="40"/></mxCell>`,
  );
  const content = `<mxfile><diagram><mxGraphModel><root>${cells.join('')}</root></mxGraphModel></diagram></mxfile>`;
  await designer.dropFiles({ name: 'cluster.drawio', content });
  await expect(designer.canvas.shapes('control-plane')).toHaveCount(3);
});

test('a folder with an unused VIP is not confirmed until the user confirms it', async ({
  designer,
}) => {
  const { page, verdict } = designer;
  await designer.dropFiles(
    { name: 'prod/inventory', content: '[masters]\nm1 ansible_host=10.0.0.11\n' },
    { name: 'prod/notes.txt', content: 'VIP: 10.0.0.10\n' },
  );
  const sign = verdict.root.getByRole('button', namedBy('verdict:incomplete.label'));
  await expect(sign).toBeVisible();
  await expect(page.getByText('Saved in this browser')).toBeVisible();
  await page.reload();
  await sign.click();
  const list = page.getByRole('region', { name: /^Not confirmed/ });
  await expect(list).toContainText(
    'Quorate did not use 10.0.0.10, which may be the address of a host or the VIP. notes.txt:1',
  );
  await expectAccessible(designer, 'incomplete import');
  await list.getByRole('button', namedBy('problems:confirmImport')).press('Enter');
  await expect(sign).toBeHidden();
  await expect(page.locator('body')).not.toBeFocused();
  await designer.undoButton().click();
  await expect(sign).toBeVisible();
});

test('pasted rows on an empty canvas give the same design as their file', async ({ designer }) => {
  const { page, canvas, verdict } = designer;
  const content = `name,ip,role\n${[1, 2, 3].map((n) => `m${n},10.0.0.1${n},master\n`).join('')}`;
  await page.evaluate((text) => navigator.clipboard.writeText(text), content);
  await page.keyboard.press('Control+v');
  await page.getByRole('button', namedBy('hosts:paste.apply', { count: 3 })).click();
  await expect(canvas.shapes('etcd')).toHaveCount(3);
  await expect(verdict.root).toContainText('Next: how do clients reach the API?');
  const { hosts, components } = await designer.topology();
  await designer.undoButton().click();
  await expect(canvas.shapes('etcd')).toHaveCount(0);
  await designer.dropFiles({ name: 'hosts.csv', content });
  await page.getByRole('button', namedBy('hosts:paste.apply', { count: 3 })).click();
  await expect(verdict.root).toContainText('Next: how do clients reach the API?');
  for (const kind of ['control-plane', 'etcd'] as const)
    await expect(canvas.shapes(kind)).toHaveCount(3);
  expect(await designer.topology()).toMatchObject({ hosts, components });
});

test('a folder with too many files is refused, and a list of several clusters is previewed', async ({
  designer,
}) => {
  const files = Array.from({ length: 5_001 }, (_, at) => ({ name: `a/${at}`, content: '' }));
  await designer.dropFiles(...files);
  await expect(designer.page.getByText('more than 5000 files').first()).toBeVisible();

  await test.step('a list with a column of clusters opens the preview on an empty canvas', async () => {
    const content = 'name,ip,role,Cluster\nm1,10.0.0.1,master,east\nm2,10.0.0.2,master,west\n';
    await designer.dropFiles({ name: 'hosts.csv', content });
    await expect(designer.page.getByRole('dialog')).toContainText('masters from several clusters');
  });
});

test('an unused shape with two masters is asked about, and becomes their hypervisor', async ({
  designer,
}) => {
  const { page, verdict } = designer;
  const content = `flowchart TD
    v[kube-vip 10.0.0.9] --> a[master-1 + etcd] & b[master-2 + etcd] & c[master-3 + etcd]
    x[Old Tower] --- a & b`;
  await designer.dropFiles({ name: 'cluster.mmd', content });
  const note = page.getByText('In the imported diagram, but not part of the topology');
  await expect(verdict.root).toContainText('if “Old Tower” is not a hypervisor');
  await expect(note).toBeVisible();
  await page.getByRole('button', { name: 'A hypervisor', exact: true }).click();
  await expect(verdict.root).toContainText('Fails if Old Tower is lost');
  await expect(note).toBeHidden();
});
