import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expectAccessible } from '../../support/expect-accessible.ts';
import { expect, test } from '../../support/fixtures.ts';
import { componentSummary } from '../../support/pages/dialogs.ts';
import { placedIn } from '../../support/pages/canvas.ts';
import { namedBy, partOfLabel } from '../../support/labels.ts';

const drawing = [
  'flowchart TB',
  '  lb[LB HAProxy x2] --> m1[master1] & m2[master2]',
  '  subgraph za[Zone A]',
  '    m1',
  '  end',
  '  subgraph bb[Building B]',
  '    m2',
  '  end',
  '  store[(Some store)]',
  '  m1 & m2 --> store',
  '  users[Users] --> lb',
].join('\n');

test('a pasted drawing opens with its notes, and its reading is corrected by keyboard', async ({
  page,
  unopened: designer,
}) => {
  const { canvas, imports } = designer;
  await designer.startFrom('stacked-3-zones');
  await designer.press('import-text');
  const source = page.getByRole('dialog', namedBy('import:sourceTitle'));
  await source.getByRole('textbox', namedBy('import:sourceText')).fill('flowchart TB\n a[open');
  await source.getByRole('button', namedBy('import:read')).click();
  await expect(source).toContainText(partOfLabel('import:place', { line: 2 }));
  await expectAccessible(designer, 'a text that cannot be read', '[role=dialog]');
  await source.getByRole('textbox', namedBy('import:sourceText')).fill(drawing);
  await source.getByRole('button', namedBy('import:read')).click();

  const zoneOf = (name: string) =>
    imports.root.getByRole('combobox', namedBy('import:zoneOf', { name }));
  const counts = { 'load-balancer': 2, 'control-plane': 2 };
  await expect(imports.summary).toHaveText(componentSummary(counts));
  await expect(imports.readAs('Users')).toHaveValue('note');
  await expectAccessible(designer, 'review');
  await imports.readAs('Some store').focus();
  await page.keyboard.type('etcd');
  await expect(imports.readAs('Some store')).toHaveValue('etcd');
  await expect(imports.summary).toHaveText(componentSummary({ ...counts, etcd: 1 }));
  await imports.root
    .getByRole('textbox', namedBy('import:countOf', { name: 'Some store' }))
    .fill('3');
  await page.keyboard.press('Enter');
  await expect(imports.summary).toHaveText(componentSummary({ ...counts, etcd: 3 }));
  await imports.readAs('Building B').selectOption('zone');
  await expect(zoneOf('master2')).toHaveValue('bb');
  await zoneOf('LB HAProxy x2').selectOption('Zone A');
  await imports.root
    .getByRole('button', namedBy('import:takeBack', { name: 'Building B' }))
    .click();
  await expect(imports.readAs('Building B')).not.toHaveValue('zone');
  await imports.readAs('Building B').selectOption('zone');

  await expect(canvas.shapes('etcd')).toHaveCount(3);
  await expect(canvas.shape('host', 'master2')).toHaveAccessibleName(
    placedIn('zone', 'Building B'),
  );
  const { metadata, hosts, failureDomains } = await designer.topology();
  const zoneA = failureDomains.find(({ name }) => name === 'Zone A')?.id;
  expect(hosts.filter(({ failureDomain }) => failureDomain === zoneA)).toHaveLength(3);
  expect(metadata.description).toContain('- Users');

  // A correction never replaces an edit.
  await designer.rename('mine');
  await expect(imports.readAs('Some store')).toBeDisabled();
  await designer.undoButton().click();
  await designer.undoButton().click();
  await expect(imports.readAs('Building B')).not.toHaveValue('zone');
  await expect(imports.readAs('Some store')).toBeEnabled();
});

test('an unrecognised drawing can be corrected by hand', async ({ designer }) => {
  const folder = path.join(
    import.meta.dirname,
    '../../../src/import/mermaid/__fixtures__/tuned/not-a-request-flow.md',
  );
  await designer.openFiles({ name: 'flow.md', content: readFileSync(folder) });
  const { imports } = designer;
  await expect(imports.root.getByRole('alert')).toBeVisible();
  await imports.readAs('web pod 1').selectOption('control-plane');
  await expect(imports.root.getByRole('alert')).toHaveCount(0);
  await expect(designer.canvas.shapes('control-plane')).toHaveCount(1);
});

test('a page asks to compare its hosts, and a correction keeps its contradicting table', async ({
  designer,
}) => {
  const masters = [1, 2, 3].map((n) => `m${n}["cp-${n}<br/>master + etcd"]`).join(' & ');
  const table = '| Host | Role |\n|---|---|\n| cp-1 | master, etcd |\n| cp-2 | master, etcd |';
  const diagram = `flowchart TB\n v[API VIP 10.20.0.10]\n ${masters}\n u[Users]`;
  const content = Buffer.from(`${table}\n\n\`\`\`mermaid\n${diagram}\n\`\`\`\n`);
  await designer.openFiles({ name: 'cluster.md', content });
  const { imports, canvas } = designer;
  await expect(imports.root.getByText('Compare the hosts, roles and locations')).toBeInViewport();
  await expect(imports.root).toContainText('Is 10.20.0.10 served by a redundant load balancer?');
  await imports.readAs('Users').selectOption('worker');
  await expect(canvas.shapes('worker')).toHaveCount(1);
  const { checks } = await designer.topology();
  expect(checks.leftOut).toContainEqual({ kind: 'page-table', place: 'cluster.md:1' });
});
