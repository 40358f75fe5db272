import { linkTexts } from '../../../src/page/app/opening/watch-share-links.ts';
import { rule as sharedDomain } from '../../../src/verdict/diagnostics/rules/lb/shared-domain.ts';
import { encodeTopology } from '../../../src/design/persistence/encoded-topology.ts';
import { writeDocument } from '../../../src/design/persistence/write-document.ts';
import { withDesignName } from '../../../src/design/model/with-design-name.ts';
import { runCommands } from '../../../src/testing/edits/run-commands.ts';
import { topology } from '../../../src/testing/topology-builder.ts';
import { expectAccessible } from '../../support/expect-accessible.ts';
import { expect, test } from '../../support/fixtures.ts';
import { label, namedBy, partOfLabel } from '../../support/labels.ts';
import { asChosenFile, type DesignerPage } from '../../support/pages/designer-page.ts';

const mine = topology('payments').zones(3).stacked(3).loadBalancers(2).vip('10.0.0.100').build();
/** One fatal change and a harmless one. */
const theirs = runCommands(
  mine,
  { type: 'move-host', host: 'host-m3', failureDomain: 'zone-b' },
  {
    type: 'update-element',
    collection: 'hosts',
    id: 'host-lb2',
    patch: { addresses: ['10.0.0.77'] },
  },
);
const colleague = { name: 'colleague.json', content: writeDocument(theirs) };

async function openMine(designer: DesignerPage, design = mine): Promise<void> {
  await designer.startWith(design);
  await designer.saved();
}

test('a colleague’s file shows its changes, and each is accepted or undone', async ({
  unopened: designer,
}) => {
  const { canvas, changes, page } = designer;
  await openMine(designer);
  await designer.dropFiles(colleague);
  await expect(changes.rows).toHaveText([
    /master-3.*zone-c.*zone-b.*Fails if zone-b is lost/,
    /lb-2.*10\.0\.0\.77.*tolerance stays the same/,
  ]);
  await expect(changes.line).toContainText(
    /Survives the loss of any one host or zone.*Fails if zone-b/,
  );
  await expect(canvas.shape('host', 'lb-2')).toContainText(partOfLabel('canvas:was'));
  await expect(canvas.shape('host', 'master-3')).toHaveCount(2);
  await expectAccessible(designer, 'changes');

  await changes.decide('undo', 'master-3');
  await expect(changes.line).not.toContainText('Fails');
  await expect(canvas.shape('host', 'master-3')).toHaveCount(1);
  await expect(changes.rows.getByRole('button', namedBy('changes:undo'))).toBeFocused();
  await page.keyboard.press('Control+z');
  await expect(changes.rows).toHaveCount(2);

  await changes.decide('accept', 'lb-2');
  await changes.decide('undo', 'master-3');
  await expect(changes.root).toBeHidden();
  const { hosts } = await designer.topology();
  expect(hosts.find(({ id }) => id === 'host-m3')?.failureDomain).toBe('zone-c');
  expect(hosts.find(({ id }) => id === 'host-lb2')?.addresses).toEqual(['10.0.0.77']);

  // The state before is a version, and there is no second design.
  await changes.open();
  await expect(changes.state('before')).toContainText('colleague.json');
  await changes.state('before').click();
  await expect(page.getByRole('option', { name: /^payments/ })).toHaveCount(0);
});

test('an unrelated design with the same default name opens as its own', async ({ designer }) => {
  const { canvas, changes } = designer;
  const unnamed = (design: typeof mine) => ({
    name: 'untitled.json',
    content: writeDocument(withDesignName(design, 'untitled')),
  });
  const hosts = mine.hosts.map((host, at) => ({ ...host, addresses: [`10.9.0.${at + 1}`] }));
  await designer.dropFiles(unnamed(mine));
  await expect(canvas.shape('host', 'lb-1')).toBeVisible();
  await designer.saved();
  await designer.dropFiles(unnamed({ ...mine, hosts }));
  await expect(canvas.shape('host', 'lb-1')).toContainText('10.9.0.');
  await expect(changes.root).toBeHidden();
  await designer.saved();

  // The first design is still stored, and its changed copy finds it.
  await designer.dropFiles(unnamed(theirs));
  await expect(changes.rows).toHaveCount(2);
});

test('no link can be drawn while changes are shown', async ({ unopened: designer }) => {
  const { canvas, changes } = designer;
  const unlinked = runCommands(mine, {
    type: 'remove',
    ids: [mine.links[0]?.id ?? ''],
    contents: true,
  });
  await openMine(designer, unlinked);
  await designer.dropFiles(colleague);
  await expect(changes.rows).toHaveCount(3);
  await canvas.drawLink(canvas.shape('host', 'lb-1'), canvas.shape('control-plane', 'master-1'));
  await expect(changes.rows).toHaveCount(3);
  expect((await designer.topology()).links).toEqual(unlinked.links);
});

test('a link finds its design, changes nothing unasked, and can be kept apart', async ({
  unopened: designer,
}) => {
  const { changes, page } = designer;
  const follow = () =>
    page.evaluate((hash) => {
      location.hash = hash;
    }, encodeTopology(theirs));
  await openMine(designer);
  await designer.startFrom('single-master');
  await follow();
  await expect(changes.rows).toHaveCount(2);
  await expect(designer.designName).toHaveText('payments');
  await page.keyboard.press('Escape');
  await expect(changes.root).toBeHidden();
  expect((await designer.topology()).hosts).toEqual(mine.hosts);

  // What arrives later replaces the comparison.
  await designer.dropFiles(colleague);
  await expect(changes.state('after')).toHaveText('colleague.json');
  await follow();
  await expect(changes.state('after')).toHaveText(linkTexts.link.en);
  await changes.root.getByRole('button', namedBy('changes:openApart')).click();
  await expect(changes.root).toBeHidden();
  expect((await designer.topology()).hosts).toEqual(theirs.hosts);
});

test('an edit is compared with the state when opened', async ({ unopened: designer }) => {
  const { canvas, changes, inspector, page } = designer;
  await designer.startFrom('bad-load-balancers-one-zone');
  await canvas.select(canvas.shape('host', 'lb-2'));
  await inspector.choose('host.failureDomain', { name: 'zone-c' });
  await designer.chooseFromMenu('plan-change');
  await changes.show('changes');
  await expect(changes.rows).toHaveText([/lb-2.*zone-c.*Survives/]);
  await changes.show('meaning');
  const outcomes = [label('changes:outcomes.stops'), label('changes:outcomes.works')];
  await expect(changes.meaning('zone-a')).toHaveText(outcomes);
  await expect(changes.meaning(partOfLabel(sharedDomain.title))).toHaveText(['1', /^0/]);
  await expectAccessible(designer, 'what changes mean');

  await changes.root.getByRole('button', namedBy('changes:copy')).click();
  await expect(designer.toast('Markdown')).toBeVisible();
  expect(await page.evaluate(() => navigator.clipboard.readText())).toMatch(
    /Zone failures.*\| better \|/,
  );

  await changes.root.getByRole('button', namedBy('changes:swap')).click();
  await expect(changes.meaning('zone-a')).toHaveText(outcomes.toReversed());
});

test('another design and a file are compared, and stay unchanged', async ({
  unopened: designer,
}) => {
  const { changes, page } = designer;
  const addFile = async (file: { name: string; content: string }): Promise<void> => {
    const chooser = page.waitForEvent('filechooser');
    await changes.choose('after', label('changes:addFile'));
    await (await chooser).setFiles([asChosenFile(file)]);
  };
  await openMine(designer);
  await designer.startFrom('single-master');
  await changes.open();
  await expect(changes.root).toContainText(label('changes:nothingText'));
  await changes.choose('before', /payments/);
  await expect(changes.state('before')).toContainText('payments');
  await addFile(colleague);
  await expect(changes.rows).toHaveCount(2);
  // Neither is the open design, so there is nothing to decide.
  await expect(page.getByRole('button', namedBy('changes:accept'))).toHaveCount(0);
  await addFile({ name: 'broken.json', content: '{"kind": "Topo' });
  await expect(changes.root.getByRole('alert')).toContainText('broken.json');
  await changes.close();
  await expect(designer.undoButton()).toBeDisabled();
});
