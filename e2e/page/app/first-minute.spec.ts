import { terms } from '../../../src/help/glossary/terms.ts';
import { badTwoZones } from '../../../src/design/model/templates/bad-two-zones-2-1.ts';
import { templates } from '../../../src/design/model/templates/registry.ts';
import { stackedThreeZones } from '../../../src/design/model/templates/stacked-3-zones.ts';
import { testIds } from '../../../src/page/ui/test-ids.ts';
import { expect, test } from '../../support/fixtures.ts';
import { label, namedBy, partOfLabel, startingWith } from '../../support/labels.ts';

/** The title of a term in the glossary. */
function questionOf(id: string): string {
  const term = terms.find((each) => each.id === id);
  if (term === undefined) throw new Error(`The glossary has no term ${id}.`);
  return term.question.en;
}

test('an empty page offers a file, all templates, and one that is drawn and checked', async ({
  designer,
}) => {
  const { page, canvas, verdict, problems } = designer;
  await expect(canvas.root.getByText(label('canvas:empty.title'))).toBeVisible();
  await expect(verdict.sentence).toHaveCount(0);

  const chooser = page.waitForEvent('filechooser');
  await canvas.root.getByRole('button', { name: startingWith('canvas:empty.open') }).click();
  expect((await chooser).isMultiple()).toBe(true);

  await canvas.root.getByRole('button', namedBy('canvas:empty.all')).click();
  await expect(designer.starters.root).toBeVisible();
  await page.keyboard.press('Escape');

  await canvas.root.getByTestId(testIds.template('stacked-3-zones')).click();
  await expect(canvas.shapes('zone')).toHaveCount(3);
  await expect(verdict.survives('zone')).toBeVisible();
  await expect(canvas.shapes('control-plane')).toHaveCount(3);
  await expect(canvas.shapes('load-balancer')).toHaveCount(2);
  for (const zone of ['zone-a', 'zone-c'])
    expect(await canvas.shows(canvas.shape('zone', zone))).toBe(true);
  await expect(verdict.survives('host')).toBeVisible();
  await designer.openPanel('problems');
  await problems.list.getByRole('button', { name: /^Before you install/ }).click();
  await expect(problems.list.getByRole('listitem').first()).toBeVisible();
  await expect(verdict.counts).toHaveText(label('app:actions.show-problems'));
  const [open, wanted] = [await designer.topology(), stackedThreeZones.build()];
  for (const each of ['hosts', 'components', 'endpoints', 'links', 'etcdClusters'] as const) {
    expect(open[each], each).toEqual(wanted[each]);
  }
});

test('clicks in the palette create a design that survives a zone, all in view', async ({
  designer,
}) => {
  const { canvas, verdict } = designer;
  for (const [kind, count] of [
    ['zone', 3],
    ['control-plane', 3],
    ['etcd', 3],
    ['load-balancer', 2],
    ['vip', 1],
  ] as const) {
    for (let n = 0; n < count; n += 1) await canvas.paletteEntry(kind).click();
  }
  await expect(verdict.survives('zone')).toBeVisible();
  await expect(canvas.shapes('host')).toHaveCount(5);
  const areInView = async (): Promise<boolean> => {
    const places = await Promise.all(
      ['a', 'b', 'c'].map((letter) => canvas.shows(canvas.shape('zone', `zone-${letter}`))),
    );
    return places.every(Boolean);
  };
  expect(await areInView()).toBe(true);
  // Out of its master, the member gets a host below the others: the view makes room for it.
  await canvas.dragRole(
    canvas.shape('etcd', 'master-1'),
    await canvas.freeSpotIn('zone', 'zone-b'),
  );
  await expect(canvas.shapes('host')).toHaveCount(6);
  await expect.poll(areInView).toBe(true);
});

test('a term is explained where it appears', async ({ designer }) => {
  const { page } = designer;
  const glossary = page.getByRole('dialog', namedBy('help:title'));
  const question = glossary.getByRole('article').getByRole('heading', { level: 3 });
  await page.getByTestId(testIds.paletteItem('vip')).press('?');
  await expect(question).toHaveText(questionOf('vip'));
  await page.keyboard.press('Escape');

  await designer.startFrom('bad-two-zones-2-1');
  await designer.press('show-glossary');
  await glossary.getByRole('searchbox').fill('no such thing at all');
  await expect(glossary).toContainText(partOfLabel('help:noMatch'));
  await page.keyboard.press('Escape');
  await page.keyboard.press('Escape');
  await expect(glossary).toBeHidden();

  await page.keyboard.press('Control+k');
  const palette = page.getByTestId(testIds.commandPalette);
  await palette.getByRole('combobox').fill(questionOf('quorum'));
  await expect(palette.getByRole('option').first()).toHaveText(questionOf('quorum'));
  await page.keyboard.press('Enter');
  await expect(question).toHaveText(questionOf('quorum'));
});

test('every template shows its picture and verdict before it is opened', async ({ designer }) => {
  const { starters } = designer;
  await designer.press('show-starters');
  await expect(starters.cards).toHaveCount(templates.length);
  for (const { id } of templates) {
    const card = starters.card(id);
    expect(await card.locator('svg rect').count(), id).toBeGreaterThan(0);
  }
  await expect(starters.card('stacked-3-zones')).toContainText(
    'Survives the loss of any one host or zone',
  );
  const bad = starters.card('bad-two-zones-2-1');
  await expect(bad).toContainText('Fails if zone-a is lost');
  await expect(bad).toContainText(partOfLabel(badTwoZones.teaches!));
});
