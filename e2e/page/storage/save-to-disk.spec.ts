import { expectAccessible } from '../../support/expect-accessible.ts';
import { expect, test } from '../../support/fixtures.ts';
import { label, namedBy, partOfLabel } from '../../support/labels.ts';
import { pickFromOwnFolder, readOwnFile, writeOwnFile } from '../../support/own-folder.ts';
import { DesignerPage } from '../../support/pages/designer-page.ts';

test.use({ fileAccess: true });

const yaml = `# Kept in git.
apiVersion: quorate/v3
kind: Topology
metadata:
  name: prod # the big one
hosts:
  - {id: h1, name: alpha}
`;

test('a design is saved to the file from which it was opened', async ({ page }) => {
  await page.addInitScript(pickFromOwnFolder);
  const designer = new DesignerPage(page);
  const { canvas, changes } = designer;
  const inFile = designer.saveState.getByText(
    label('app:disk.saved', { file: 'prod.topology.yaml' }),
  );
  await designer.open();
  await writeOwnFile(page, 'prod.topology.yaml', yaml);
  await page.keyboard.press('Control+O');
  await expect(designer.designName).toHaveText('prod');
  await expect(inFile).toBeVisible();

  await canvas.rename(canvas.shape('host', 'alpha'), 'beta');
  await expect
    .poll(() => readOwnFile(page, 'prod.topology.yaml'))
    .toBe(yaml.replace('alpha', 'beta'));

  // Opened again it is the design that is here already.
  await designer.press('new-design');
  await expect(canvas.shapes('host')).toHaveCount(0);
  await page.keyboard.press('Control+O');
  await expect(designer.toast('prod.topology.yaml')).toBeVisible();
  await expect(canvas.shape('host', 'beta')).toBeVisible();
  await expect(inFile).toBeVisible();

  // The browser forgets what it allowed; one click allows it again.
  await designer.reload();
  await designer.rename('production');
  await expect(
    page.getByRole('button', namedBy('app:disk.asks', { file: 'prod.topology.yaml' })),
  ).toBeVisible();
  await page.keyboard.press('Control+S');
  await expect(inFile).toBeVisible();
  const mine = await readOwnFile(page, 'prod.topology.yaml');
  expect(mine).toBe(yaml.replace('alpha', 'beta').replace('prod #', 'production #'));

  // Others change it twice: one list of changes, and what is undone leaves the file, too.
  const theirs = mine.replace('beta', 'gamma');
  for (const [at, text] of [theirs, theirs.replace('production #', 'theirs #')].entries()) {
    await writeOwnFile(page, 'prod.topology.yaml', text);
    await page.evaluate(() => dispatchEvent(new Event('focus')));
    await expect(changes.rows).toHaveCount(at + 1);
  }
  await changes.decide('undo', 'theirs');
  await expect.poll(() => readOwnFile(page, 'prod.topology.yaml')).toBe(theirs);
  await changes.decide('accept', 'gamma');
  await expect(changes.root).toBeHidden();
  await expect(canvas.shape('host', 'gamma')).toBeVisible();

  // Both change the same name: the user is asked, and what is given up is kept.
  await writeOwnFile(
    page,
    'prod.topology.yaml',
    mine.replace('beta', 'delta').replace('production #', 'other #'),
  );
  await designer.rename('mine');
  const dialog = page.getByRole(
    'dialog',
    namedBy('app:diskChanged.title', { file: 'prod.topology.yaml' }),
  );
  await expect(dialog).toContainText(partOfLabel('app:diskChanged.text'));
  await expectAccessible(designer, 'file changed elsewhere', '[role=dialog]');
  await page.keyboard.press('Escape');
  await page.keyboard.press('Control+S');
  await dialog.getByRole('button', namedBy('app:diskChanged.theirs')).click();
  await changes.decide('undo', 'mine');
  await changes.decide('accept', 'delta');
  await expect(canvas.shape('host', 'delta')).toBeVisible();
  await expect.poll(() => readOwnFile(page, 'prod.topology.yaml')).toMatch(/name: mine[^]*delta/);
  await changes.open();
  await expect(changes.state('before')).toHaveText(/prod\.topology\.yaml/);
  await changes.close();
});

test('a file that is broken for a while is no conflict', async ({ page }) => {
  await page.addInitScript(pickFromOwnFolder);
  const designer = new DesignerPage(page);
  const file = 'prod.topology.yaml';
  const broken = page.getByRole('button', namedBy('app:disk.unreadable', { file }));
  await designer.open();
  await writeOwnFile(page, file, yaml);
  await page.keyboard.press('Control+O');
  await expect(designer.designName).toHaveText('prod');

  await writeOwnFile(page, file, '<<<<<<< HEAD');
  await page.evaluate(() => dispatchEvent(new Event('focus')));
  await expect(broken).toBeVisible();
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await broken.click();
  const dialog = page.getByRole('dialog', namedBy('app:diskUnreadable.title', { file }));
  await expect(dialog).toContainText(partOfLabel('app:diskUnreadable.text'));
  await writeOwnFile(page, file, yaml.replace('alpha', 'omega'));
  await expect(dialog).toBeHidden();
  await expect(designer.canvas.shape('host', 'omega')).toBeVisible();
});

test('Save suggests a YAML file, which has one element a line', async ({ page }) => {
  await page.addInitScript(pickFromOwnFolder);
  const designer = new DesignerPage(page);
  await designer.open();
  await designer.dropFiles({ name: 'dropped.yaml', content: yaml });
  await expect(designer.designName).toHaveText('prod');
  await page.keyboard.press('Control+S');
  await expect
    .poll(() => readOwnFile(page, 'prod.topology.yaml'))
    .toContain('\n  - {id: h1, name: alpha, ');
});
