import { readFileSync } from 'node:fs';
import path from 'node:path';
import { editedOldDiagram } from '../../../src/testing/imports/edited-old-diagram.ts';
import { LibraryDriver } from '../../support/pages/library.ts';
import { expect, test } from '../../support/fixtures.ts';
import { componentSummary } from '../../support/pages/dialogs.ts';
import { namedBy } from '../../support/labels.ts';
import { placedIn } from '../../support/pages/canvas.ts';
import { asChosenFile, type UserFile } from '../../support/pages/designer-page.ts';

const page = {
  name: 'ha-design.md',
  content: readFileSync(
    path.join(import.meta.dirname, '../../../src/import/__fixtures__/ha-design.zh.md'),
  ),
};

test('a saved design opens unchanged', async ({ unopened: designer }) => {
  const { canvas } = designer;
  await designer.startFrom('stacked-3-zones');
  await canvas.dragInto(canvas.shape('host', 'worker-3'), 'zone', 'zone-a');
  const saved = await designer.saveFile();
  expect(saved.name).toBe('Three-masters-in-three-zones.topology.json');
  // Otherwise this browser has the design, and opens that one.
  await designer.rename('another');
  await designer.saved();
  await designer.press('new-design');
  await expect(canvas.shapes('host')).toHaveCount(0);

  await designer.openFiles({ name: saved.name, content: saved.text });
  await expect(canvas.shape('host', 'worker-3')).toHaveAccessibleName(placedIn('zone', 'zone-a'));
  expect(await designer.saveFile()).toEqual(saved);
  await expect(designer.undoButton()).toBeDisabled();
});

for (const [choice, master] of [
  ['design', 'master-2'],
  ['drawing', 'athos'],
] as const) {
  test(`an edited diagram of another version asks first, and opens as its ${choice}`, async ({
    designer,
  }) => {
    await designer.openFiles(editedOldDiagram);
    const dialog = designer.page.getByRole('dialog');
    await expect(dialog).toContainText('athos');
    await dialog.getByRole('button', namedBy(`import:editedDiagram.${choice}`)).click();
    await expect(designer.canvas.shape('control-plane', master)).toBeVisible();
  });
}

test('a page with four drawings, dropped on the canvas, lists them and one opens', async ({
  unopened: designer,
}) => {
  const { canvas, imports } = designer;
  await designer.startFrom('single-master');
  const before = await designer.saveFile();
  await designer.dropFiles(page);
  await imports.expectDesigns(4);
  await imports.choose(1);
  await expect(imports.notes.first()).toBeVisible();
  await expect(imports.summary).toContainText(
    componentSummary({ 'load-balancer': 2, 'control-plane': 3 }),
  );
  await expect(canvas.shapes('load-balancer')).toHaveCount(2);
  await expect(canvas.shapes('control-plane')).toHaveCount(3);
  const { links, components } = await designer.topology();
  const [, standby] = components.filter(({ kind }) => kind === 'load-balancer');
  const forwards = links.filter((link) => link.kind === 'forwards');
  expect(forwards).toHaveLength(6);
  for (const link of forwards) {
    expect(link.mode).toBe(link.from === standby?.id ? 'standby' : 'active');
  }

  await test.step('the design that was open is unchanged', async () => {
    await designer.openStored('One master');
    await expect(imports.root).toBeHidden();
    expect(await designer.saveFile()).toEqual(before);
    await expect(canvas.shapes('control-plane')).toHaveCount(1);
  });
});

const whole = {
  apiVersion: 'quorate/v3',
  kind: 'Topology',
  metadata: { name: 'x' },
  hosts: [{ id: 'h1', name: 'h1' }],
};
const json = (value: object): string => JSON.stringify({ ...whole, ...value });

// The unit tests of the readers check what each message says.
const unreadable: readonly (UserFile & { says: RegExp })[] = [
  {
    name: 'photo.json',
    content: Uint8Array.from({ length: 4000 }, (_, n) => (n * 37) % 256),
    says: /^photo\.json/,
  },
  {
    name: 'wrong.json',
    content: json({ cluster: { apiServerPort: 'many' } }),
    says: /^wrong\.json.*cluster\.apiServerPort/,
  },
];

test('an unreadable file gives one clear message, and the design stays', async ({
  unopened: designer,
}) => {
  await designer.startFrom('stacked-3-zones');
  const before = await designer.saveFile();
  for (const { says, ...file } of unreadable) {
    await test.step(file.name, async () => {
      await designer.openFiles(file);
      await expect(designer.toast(file.name)).toHaveCount(1);
      await expect(designer.toasts).toHaveCount(1);
      await expect(designer.toast(file.name)).toHaveText(says);
      await designer.toasts.getByRole('button', namedBy('app:toasts.dismiss')).click();
      await expect(designer.toasts).toHaveCount(0);
    });
  }
  expect(await designer.saveFile()).toEqual(before);
  await expect(designer.canvas.shapes('host')).toHaveCount(8);

  await test.step('a Mermaid file with an error shows its position; one without diagrams says so', async () => {
    await designer.dropFiles({ name: 'broken.mmd', content: 'flowchart LR\n  a --> b\n  c -->\n' });
    await expect(designer.toast(/^broken\.mmd:[34]:/)).toHaveCount(1);

    await designer.dropFiles({ name: 'notes.md', content: '# Nothing drawn here\n' });
    await expect(designer.toast(/notes\.md.*Mermaid/)).toHaveCount(1);
  });
});

test('ten files are listed together, with one message for the unreadable ones', async ({
  designer,
}) => {
  const { imports, canvas } = designer;
  const chooser = designer.page.waitForEvent('filechooser');
  await new LibraryDriver(designer.page).start('open-file');
  const files = [
    { name: 'a.topology.json', content: json({ metadata: { name: 'first' } }) },
    {
      name: 'b.topology.yaml',
      content: 'apiVersion: quorate/v3\nkind: Topology\nmetadata: {name: second}\n',
    },
    page,
    ...Array.from({ length: 7 }, (_, n) => ({ name: `bad-${n}.json`, content: '{"kind": ' })),
  ];
  await (await chooser).setFiles(files.map(asChosenFile));
  await imports.expectDesigns(6);
  await expect(designer.toasts).toHaveCount(1);
  await expect(designer.toast(/^bad-0\.json/)).toContainText('bad-1.json, bad-2.json');
  await expect(designer.designName).toHaveText('first');
  await expect(canvas.shape('host', 'h1')).toBeVisible();
});
