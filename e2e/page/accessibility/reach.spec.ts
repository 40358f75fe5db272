import { writeDocument } from '../../../src/design/persistence/write-document.ts';
import { editedOldDiagram } from '../../../src/testing/imports/edited-old-diagram.ts';
import { testIds } from '../../../src/page/ui/test-ids.ts';
import { productionDesign } from '../../../src/testing/designs/production-design.ts';
import { dialogIds, type DialogId } from '../../../src/page/store/open-dialog.ts';
import { topology } from '../../../src/testing/topology-builder.ts';
import { expect, test } from '../../support/fixtures.ts';
import { label, namedBy, type KeyIn } from '../../support/labels.ts';
import { pickFromOwnFolder, readOwnFile, writeOwnFile } from '../../support/own-folder.ts';
import { DesignerPage } from '../../support/pages/designer-page.ts';
import { unreachableElements } from '../../support/unreachable.ts';

const withSafeFixes = topology('prod')
  .zones(2)
  .stacked(3)
  .loadBalancers(2, { priority: 255 })
  .vip('10.0.0.100', { virtualRouterId: 0 })
  .build();

type Way = (designer: DesignerPage) => Promise<void>;

const command =
  (action: KeyIn<'app:actions.'>): Way =>
  (designer) =>
    designer.runCommand(action);

const shortcut =
  (keys: string): Way =>
  ({ page }) =>
    page.keyboard.press(keys);

/** The same for an action on a selected host. */
const onHost =
  (keys: string): Way =>
  async ({ canvas, page }) => {
    await canvas.shapes('host').first().press('Space');
    await page.keyboard.press(keys);
  };

const rows = [
  'name\trole\taddress',
  ...Array.from({ length: 30 }, (_, at) => `new-${at}\tworker\t10.0.9.${at + 1}`),
].join('\n');

/** Runs in the page: the names of the designs that the browser has saved. */
async function storedNames(): Promise<readonly string[]> {
  const answer = <T>(request: IDBRequest<T>): Promise<T> =>
    new Promise((resolve, reject) => {
      request.addEventListener('success', () => resolve(request.result));
      request.addEventListener('error', () => reject(request.error ?? new Error('refused')));
    });
  const database = await answer(indexedDB.open('quorate'));
  const designs = database.transaction('designs').objectStore('designs');
  const all = (await answer(designs.getAll())) as { name: string }[];
  database.close();
  return all.map(({ name }) => name);
}

/** How a user opens each dialog, with as much in it as usual. */
const dialogs: Readonly<Record<DialogId, Way>> = {
  starters: command('show-starters'),
  goal: command('find-design'),
  front: async (designer) => {
    await designer.runCommand('change-front');
    await designer.frontChoice('dns').waitFor();
  },
  library: (designer) => designer.press('show-library'),
  'edited-diagram': (designer) => designer.dropFiles(editedOldDiagram),
  variants: async ({ page, designName }) => {
    await designName.click();
    await page.getByRole('button', namedBy('library:compareNamed')).first().click();
    await page.getByRole('table').waitFor();
  },
  parted: async (designer) => {
    const { page } = designer;
    // The other tab does not hear of edits here, as if the browser had put it to sleep.
    const other = new DesignerPage(await page.context().newPage());
    await other.page.addInitScript(() => {
      Object.defineProperty(BroadcastChannel.prototype, 'postMessage', { value: () => {} });
    });
    await other.open();
    await other.rename('theirs');
    await expect.poll(() => other.page.evaluate(storedNames)).toContain('theirs');
    await other.page.close();
    await page.bringToFront();
    await designer.rename('mine');
  },
  'disk-changed': async (designer) => {
    const { page, designName } = designer;
    const file = 'prod.topology.yaml';
    await writeOwnFile(page, file, writeDocument(withSafeFixes));
    await designer.runCommand('open-file');
    await expect(designName).toHaveAttribute('data-stored-name', withSafeFixes.metadata.name);
    await designer.rename('saved');
    await expect.poll(() => readOwnFile(page, file)).toContain('name: saved');
    await writeOwnFile(page, file, writeDocument(withSafeFixes));
    await designer.rename('mine');
  },
  import: (designer) => designer.press('import-text'),
  'save-version': shortcut('Shift+S'),
  present: shortcut('Shift+P'),
  presentation: async (designer) => {
    await designer.page.keyboard.press('Shift+P');
    await designer.page.getByRole('button', namedBy('presentation:start')).click();
  },
  shortcuts: shortcut('?'),
  'fix-all': command('fix-all-safe'),
  export: (designer) => designer.press('export'),
  'copy-by-hand': async (designer) => {
    await designer.page.evaluate(() => {
      navigator.clipboard.write = () => Promise.reject(new DOMException('no', 'NotAllowedError'));
    });
    await designer.page.keyboard.press('Shift+L');
  },
  'paste-rows': (designer) => designer.dropFiles({ name: 'hosts.tsv', content: rows }),
  replace: async (designer) => {
    const { page } = designer;
    await designer.dropFiles({
      name: 'prd.topology.json',
      content: writeDocument(productionDesign()),
    });
    await designer.canvas.shape('host', 'prd-master-1').waitFor();
    await onHost('F2')(designer);
    const field = page.getByTestId(testIds.renameField);
    await field.fill((await field.inputValue()).replace('prd', 'stg'));
    await page.keyboard.press('Enter');
    await page.getByRole('button', { name: 'Replace everywhere' }).click();
  },
  commands: shortcut('Control+k'),
  find: shortcut('/'),
  connect: onHost('c'),
  move: onHost('m'),
  rules: command('show-rules'),
  glossary: (designer) => designer.press('show-glossary'),
};

const sizes = [
  { name: 'a small window', viewport: { width: 1280, height: 720 }, by: 'mouse' },
  { name: 'a phone', viewport: { width: 390, height: 844 }, by: 'touch' },
] as const;

for (const { name, viewport, by } of sizes) {
  test.describe(`on ${name}`, () => {
    const isPhone = by === 'touch';
    test.use({ viewport, fileAccess: true, hasTouch: isPhone, isMobile: isPhone });

    test('everything in each dialog can be reached', async ({ page }) => {
      await page.addInitScript(pickFromOwnFolder);
      const designer = new DesignerPage(page);
      await designer.startFrom('stacked-3-zones');
      await designer.startFrom('bad-two-zones-2-1');
      for (const id of dialogIds) {
        await test.step(id, async () => {
          await dialogs[id](designer);
          await page.getByRole('dialog').waitFor();
          await expect(page.getByRole('dialog').locator('[aria-busy=true]')).toHaveCount(0);
          expect.soft(await unreachableElements(page, by), id).toEqual([]);
          await page.keyboard.press('Escape');
          await expect(page.getByRole('dialog')).toHaveCount(0);
        });
      }
    });

    test('everything in each panel can be reached', async ({ page }) => {
      const designer = new DesignerPage(page);
      await designer.open();
      // Not by a link, so that there are hints for new users.
      await designer.runCommand('show-starters');
      await designer.starters.choose('bad-two-zones-2-1');
      const check = async (state: string): Promise<void> => {
        await designer.judged();
        await expect(designer.main.getByText(label('app:loading'))).toHaveCount(0);
        await expect(designer.main.locator('[aria-busy=true]')).toHaveCount(0);
        // While a sheet still moves or fills, the touch can miss the sheet.
        const settled = expect.configure({ soft: true });
        await settled.poll(() => unreachableElements(page, by), { message: state }).toEqual([]);
      };
      await check('canvas');
      for (const panel of ['problems', 'hosts', 'mermaid', 'files', 'analysis'] as const) {
        await designer.openPanel(panel);
        if (panel === 'mermaid') await expect(designer.view.getByRole('textbox')).toBeVisible();
        await check(panel);
      }
      await designer.openPanel('settings');
      await check('properties of the design');
      await page.keyboard.press('Control+a');
      await check('properties of everything');
      await designer.dropFiles({
        name: 'page.md',
        content: ['a', 'b', 'c']
          .map((id) => `# ${id}\n\`\`\`mermaid\nflowchart LR\nlb-${id} --> master-${id}\n\`\`\`\n`)
          .join('\n'),
      });
      await designer.imports.expectDesigns(3);
      await check('import');
      await designer.openPanel('problems');
      await check('questions and values to fill in');
      await designer.runCommand('plan-change');
      await designer.changes.choose('before', /two-zones|two zones/i);
      for (const tab of ['changes', 'meaning', 'steps'] as const) {
        await designer.changes.show(tab);
        expect.soft(await unreachableElements(page, by), tab).toEqual([]);
      }
    });
  });
}

test('a closed dialog leaves nothing over the page', async ({ unopened: designer }) => {
  await designer.startFrom('stacked-3-zones');
  await designer.press('export');
  await expect(designer.page.getByRole('dialog')).toBeVisible();
  await designer.page.keyboard.press('Escape');
  await designer.press('show-files');
  await expect(designer.panel('files')).toBeVisible();
});
