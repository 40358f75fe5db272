import { readFileSync } from 'node:fs';
import { stepParts } from '../../../src/bundle/shell/step-blocks.ts';
import { asImported } from '../../../src/page/app/saving/save-imports.ts';
import { asPasted } from '../../../src/page/platform/storage/running-version.ts';
import { propertyLabels } from '../../../src/design/model/properties/registry.ts';
import { expectAccessible } from '../../support/expect-accessible.ts';
import { expect, test } from '../../support/fixtures.ts';
import { namedBy, partOfLabel, startingWith } from '../../support/labels.ts';
import { DesignerPage } from '../../support/pages/designer-page.ts';
import { readZip } from '../../support/zip.ts';

test('a plan from one master to three has steps and the files to install', async ({
  unopened: designer,
}) => {
  const { page, changes } = designer;
  await designer.startFrom('single-master');
  await designer.saved();
  await designer.startFrom('stacked-3-zones');
  await designer.chooseFromMenu('plan-change');
  await changes.choose('before', /One master/);
  await expect(changes.root).toContainText(partOfLabel('changes:plan.keepsApi'));
  const second = changes.rows
    .filter({ has: page.locator('summary', { hasText: 'master-2' }) })
    .first();
  // 2 of 2 members are up, the quorum is 2, none may fail; and a warning that it needs both.
  await expect(second).toContainText(/etcd\D+2\D+2\D+2\D+0\D.*etcd\D+2\b/);

  await second.locator('summary').focus();
  await page.keyboard.press('Enter');
  await expect(second.getByRole('heading', namedBy(stepParts.undo))).toBeVisible();
  await expect(second).toContainText('files-1/hosts/master-2');
  await expectAccessible(designer, 'plan');

  const started = page.waitForEvent('download');
  await changes.root.getByRole('button', namedBy('changes:plan.download')).click();
  const files = readZip(readFileSync(await (await started).path()));
  expect(files.get('PLAN.md')?.text).toMatch(/^# .*One master.*Three masters in three zones/m);
  expect(files.get('files-1/hosts/master-2/install.sh')?.mode).toBe(0o755);

  await changes.root.getByText(partOfLabel('changes:plan.dead')).click();
  await changes.root.getByRole('checkbox', { name: 'master-1' }).click();
  // Without its only member, nothing can be changed, and the plan names what a restore needs.
  await expect(changes.root).toContainText('/etc/kubernetes/pki');
  await expect(changes.root.getByRole('button', namedBy('changes:copy'))).toHaveCount(0);
});

test('a cluster imported from its configs can start a plan, also later', async ({ designer }) => {
  const { page, changes, imports } = designer;
  await page.keyboard.press('ControlOrMeta+k');
  await page.keyboard.type('haproxy');
  await page.getByRole('option', { name: startingWith('app:actions.import-text') }).click();
  const source = page.getByRole('dialog', namedBy('import:sourceTitle'));
  const servers = [1, 2, 3].map((at) => `  server m${at} 10.0.0.2${at}:6443 check`);
  const haproxy = ['listen api', '  mode tcp', '  bind 10.0.0.10:6443', ...servers, ''];
  await source.getByRole('textbox', namedBy('import:sourceText')).fill(haproxy.join('\n'));
  await source.getByRole('button', namedBy('import:read')).click();
  await expect(imports.root).toBeVisible();
  await designer.openPanel('settings');
  const version = page.getByRole(
    'combobox',
    namedBy(propertyLabels('cluster', ['kubernetesVersion'])),
  );
  await version.fill('1.35.0');
  await version.press('Enter');
  await designer.saved();
  await designer.reload();
  await designer.chooseFromMenu('plan-change');
  await expect(changes.state('before')).toContainText(asImported.en);
  // No file says which version runs, so the plan cannot upgrade to this one, and says so.
  await expect(changes.root).toContainText('1.35.0');
});

test('a plan starts from a pasted list, and never from the empty page', async ({ designer }) => {
  const { page, changes, canvas, inspector } = designer;
  const masters = [1, 2, 3].map((at) => `m${at}\t10.30.0.1${at}\tmaster\tzone-${at}`);
  const rows = ['Host\tIP\tRole\tZone', 'lb01\t10.30.0.5\thaproxy\tzone-1', ...masters];
  await designer.runCommand('paste-rows');
  const dialog = page.getByRole('dialog', namedBy('hosts:paste.title'));
  await dialog.getByRole('textbox', namedBy('hosts:paste.text')).fill(rows.join('\n'));
  await dialog.getByRole('button', namedBy('hosts:paste.apply', { count: 4 })).click();
  await canvas.select(canvas.shape('host', 'lb01'));
  await inspector.choose('host.failureDomain', { name: 'zone-2' });
  await designer.chooseFromMenu('plan-change');
  await expect(changes.state('before')).toContainText(asPasted.en);
  await expect(changes.root).toContainText('Move lb01 to zone-2');
  await expect(changes.root).toContainText('values from the target design: Kubernetes version');

  await changes.root.getByText(partOfLabel('changes:version.edit')).click();
  await changes.root.getByRole('button', namedBy('changes:version.delete')).click();
  await changes.close();
  await changes.open();
  await changes.show('steps');
  await expect(changes.root).toContainText(partOfLabel('changes:plan.chooseRunning'));
});

test('a plan asks which version runs, and a replaced master is no rename', async ({ designer }) => {
  const { page, changes, canvas } = designer;
  const paste = async (...rows: string[]): Promise<void> => {
    await designer.runCommand('paste-rows');
    const dialog = page.getByRole('dialog', namedBy('hosts:paste.title'));
    const text = dialog.getByRole('textbox', namedBy('hosts:paste.text'));
    await text.fill(['Host\tIP\tRole', ...rows].join('\n'));
    await text.blur();
    await dialog.getByRole('button', namedBy('hosts:paste.apply', { count: rows.length })).click();
    await expect(dialog).toBeHidden();
  };
  const master = (at: number): string => `m${at}\t10.30.0.1${at}\tmaster`;
  await paste('lb01\t10.30.0.5\thaproxy', ...[1, 2, 3].map(master));
  await paste('w1\t10.30.0.21\tworker');
  await changes.saveVersion('Running today');
  await canvas.select(canvas.shape('host', 'm3'));
  await page.keyboard.press('Delete');
  await paste(master(4));

  await designer.chooseFromMenu('plan-change');
  const question = changes.root.getByRole('region', namedBy('changes:plan.whichRuns'));
  await expect(question.getByRole('button')).toContainText(['Running today', asPasted.en]);
  await question.getByRole('button', { name: 'Running today' }).click();
  await expect(changes.root).toContainText('Add master m4');
  await expect(changes.root).not.toContainText('Add 1 worker');
  await changes.show('changes');
  await expect(changes.rows).toContainText([/^m4Added/, /^m3Removed/]);
});

test('a download is not a deployment, and the answer lasts until the next one', async ({
  unopened: designer,
  context,
}) => {
  const { page, changes, canvas, files } = designer;
  const question = changes.root.getByRole('region', namedBy('changes:plan.whichRuns'));
  const answers = question.getByRole('button');
  const download = changes.root.getByRole('button', namedBy('changes:plan.download'));
  await designer.startFrom('stacked-3-zones');
  await canvas.select(canvas.shape('host', 'worker-3'));
  await page.keyboard.press('Delete');
  await designer.openPanel('files');
  await files.downloadZip();
  await expect(async () => {
    await page.keyboard.press('Escape');
    await designer.chooseFromMenu('plan-change');
    await expect(answers).toContainText([/^Exported on/, 'When opened'], { timeout: 3000 });
  }).toPass();
  await expectAccessible(designer, 'which version runs');
  await answers.last().press('Enter');
  await expect(changes.root).toContainText('Remove 1 worker');

  await designer.saved();
  const other = new DesignerPage(await context.newPage());
  await other.open();
  await other.chooseFromMenu('plan-change');
  await expect(other.changes.root).toContainText('Remove 1 worker');
  await other.page.close();

  await changes.root.getByRole('button', namedBy('changes:plan.changeRunning')).click();
  await expect(answers.first()).toContainText(partOfLabel('changes:plan.lastAnswer'));
  await answers.filter({ hasText: 'Exported on' }).click();
  await expect(changes.root).toContainText(partOfLabel('changes:plan.nothingText'));
  await changes.root.getByRole('button', namedBy('changes:plan.changeRunning')).click();
  await answers.filter({ hasText: 'When opened' }).click();

  // The plan may have been run by the next visit.
  await Promise.all([page.waitForEvent('download'), download.click()]);
  await changes.state('before').click();
  await expect(
    page.getByRole('option', { name: startingWith('changes:version.planTarget') }),
  ).toBeVisible();
  await designer.reload();
  await designer.chooseFromMenu('plan-change');
  await expect(answers.first()).toContainText(partOfLabel('changes:version.planTarget'));
});
