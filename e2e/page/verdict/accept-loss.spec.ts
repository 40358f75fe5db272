import { fatalLossRule } from '../../../src/design/model/requirements/waivers.ts';
import { topology } from '../../../src/testing/topology-builder.ts';
import { testIds } from '../../../src/page/ui/test-ids.ts';
import { expectAccessible } from '../../support/expect-accessible.ts';
import { expect, test } from '../../support/fixtures.ts';
import { namedBy } from '../../support/labels.ts';

test('two masters in two rooms end without colour after two choices', async ({
  unopened: designer,
}) => {
  const { page, verdict } = designer;
  const sentence = page.getByTestId(testIds.verdictSentence);
  const design = topology('rooms')
    .zones(2)
    .stacked(2)
    .loadBalancers(2)
    .vip('10.0.0.100')
    .oneSegment();
  await designer.startWith(design.build());
  await expect(verdict.root.getByTestId(testIds.step)).toHaveText(/with 1 new zone$/);
  await verdict.choose(/^Expand to 3 masters(?!,)/);
  await expect(verdict.fails('zone-a')).toBeVisible();
  await designer.judged();
  await verdict.choose('Accept the risk of losing zone-a');
  await expect(sentence).toHaveText(
    'Survives the loss of any one host, but fails if zone-a is lost (risk accepted)',
  );
  await expect(sentence).not.toHaveAttribute('data-colour');
  await expect(verdict.root.getByTestId(testIds.step)).toHaveCount(0);

  await designer.press('undo');
  await expect(sentence).toHaveAttribute('data-colour', 'red');
});

test('Problems accepts the loss of a lab, keeps the reason, and withdraws it', async ({
  unopened: designer,
}) => {
  const { page } = designer;
  const sentence = page.getByTestId(testIds.verdictSentence);
  const accepted = page.getByRole('region', namedBy('problems:accepted.title'));
  const design = topology('lab').stacked(1).workers(1).build();
  await designer.startWith(design);
  await designer.openPanel('problems');
  await page.getByRole('button', { name: 'Accept the risk of losing master-1' }).last().click();
  await expect(sentence).toHaveText('Fails if master-1 is lost (risk accepted)');
  await expectAccessible(designer, 'an accepted loss');

  await accepted.getByRole('button', namedBy('problems:accepted.reason')).click();
  await page.getByRole('textbox', namedBy('problems:waiver.reason')).fill('Rebuilt every night');
  await page.getByRole('dialog').getByRole('button', namedBy('problems:accepted.save')).click();
  await expect(accepted).toContainText('Rebuilt every night');

  await accepted.getByRole('button', namedBy('problems:accepted.withdraw')).click();
  await expect(sentence).toHaveAttribute('data-colour', 'red');
  expect((await designer.topology()).checks).toMatchObject({ profile: 'production', waivers: [] });
});

test('a repair by a drag ends the acceptance, and one Undo restores it', async ({
  unopened: designer,
}) => {
  const { page, canvas, verdict } = designer;
  const design = topology('rooms')
    .zones(2)
    .stacked(3)
    .loadBalancers(2)
    .vip('10.0.0.100')
    .oneSegment()
    .zones(1)
    .with(({ checks }) =>
      checks.waivers.push({
        rule: fatalLossRule,
        element: 'zone-a',
        severity: 'off',
        reason: 'Old',
      }),
    );
  await designer.startWith(design.build());
  await expect(verdict.sentence).toContainText('(risk accepted)');
  await canvas.dragInto(canvas.shape('host', 'master-3'), 'zone', 'zone-c');
  await expect(designer.toasts).toHaveText([/the risk of losing zone-a is no longer accepted/]);
  await expect(verdict.sentence).toHaveText('Survives the loss of any one host or zone');

  await designer.toasts.getByRole('button', { name: 'Undo' }).click();
  await expect(verdict.sentence).toContainText('(risk accepted)');
  await designer.openPanel('problems');
  await expect(page.getByRole('region', namedBy('problems:accepted.title'))).toContainText('Old');
  await designer.press('redo');
  await expect(verdict.sentence).toHaveText('Survives the loss of any one host or zone');
  expect((await designer.topology()).checks.waivers).toEqual([]);

  // A higher goal contradicts the acceptance, which stays in the design.
  await designer.press('undo');
  await designer.openPanel('settings');
  await page.getByRole('combobox', { name: 'Must survive' }).click();
  await page.getByRole('option', { name: /^Any one host or zone/ }).click();
  await designer.openPanel('problems');
  await expect(page.getByRole('region', namedBy('problems:accepted.none'))).toContainText('zone-a');
});

test.describe('on a small laptop', () => {
  test.use({ viewport: { width: 911, height: 437 } });

  test('the acceptance is two clicks away, and a repair shows one toast', async ({
    unopened: designer,
  }) => {
    const { verdict, toasts } = designer;
    await designer.startFrom('bad-two-zones-2-1');
    await verdict.choose('Accept the risk of losing zone-a');
    await expect(verdict.sentence).toContainText('(risk accepted)');
    await designer.press('undo');
    await expect(verdict.fails('zone-a')).toBeVisible();
    await designer.judged();
    await verdict.choose(/ new zone/);
    await expect(verdict.survives('zone')).toBeVisible();
    await expect(toasts).toHaveText([/^Repair applied.*Undo$/]);
    await designer.openPanel('hosts');
    await expect(toasts).toHaveCount(0);
  });
});
