import { expect, test } from '../../support/fixtures.ts';
import { expectAccessible } from '../../support/expect-accessible.ts';

const question = 'Which failures must it survive?';

test('a demand gives designs at once, and one click opens the recommended one', async ({
  designer,
}) => {
  const { page } = designer;
  await page.getByRole('button', { name: 'Any one zone' }).click();
  const dialog = page.getByRole('dialog', { name: question });
  await expect(dialog.getByRole('heading', { name: 'Three hosts are enough' })).toBeVisible();
  await expectAccessible(designer, 'designs for a goal');

  await dialog.getByRole('button', { name: 'Any two hosts' }).click();
  await expect(dialog.getByRole('heading', { name: 'Five hosts are enough' })).toBeVisible();

  await dialog.getByRole('button', { name: 'Remove zone-c' }).click();
  await expect(dialog.getByRole('heading', { name: 'Two zones are not enough' })).toBeVisible();
  await expectAccessible(designer, 'no design for a goal');
  await dialog.getByRole('button', { name: 'Add a zone with one host' }).click();
  await expect(dialog.getByRole('heading', { name: 'Five hosts are enough' })).toBeVisible();

  await dialog.getByRole('textbox', { name: 'Name of zone 1' }).fill('FRA-1');
  await expect(dialog).toContainText('Hosts: 2 in FRA-1');
  await dialog
    .getByRole('button', { name: /^Use this design: Five hosts, kube-vip, Five masters/ })
    .click();
  await expect(dialog).toBeHidden();
  await expect(designer.verdict.root).toContainText('any two hosts or one zone');
  await expect(designer.canvas.root).toContainText('FRA-1');
});

test('a list of hosts and one answer give the design behind the company’s load balancer', async ({
  designer,
}) => {
  const { page, verdict, canvas } = designer;
  await page.getByRole('button', { name: 'Any one zone' }).click();
  const dialog = page.getByRole('dialog', { name: question });
  await dialog.getByRole('button', { name: 'Any two hosts' }).click();
  await dialog.getByText('Use your own hosts').click();
  await dialog
    .getByRole('textbox', { name: 'Host list' })
    .fill(
      [
        'fra1-cp01\t10.20.1.11\tFRA-1',
        'fra1-cp02\t10.20.1.12\tFRA-1',
        'fra2-cp01\t10.20.2.11\tFRA-2',
        'fra2-cp02\t10.20.2.12\tFRA-2',
        'muc-cp01\t10.30.1.11\tMUC',
      ].join('\n'),
    );
  await dialog
    .getByRole('radiogroup', { name: 'Do you have a load balancer?' })
    .getByRole('radio', { name: 'Yes' })
    .click();
  await expect(dialog.getByRole('listitem')).toHaveCount(1);
  await dialog.getByRole('button', { name: /^Use this design.*load balancer outside/ }).click();
  await verdict.choose(/^In \S+ and \S+/);
  await verdict.choose('By BGP');
  await expect(verdict.sentence).toHaveText(
    'Survives the loss of any two hosts or one zone (at least one of api-1 and api-2 must stay up)',
  );
  await expect(canvas.root).toContainText('muc-cp01');
});

test('the button shows its repair, and makes it in one step', async ({ unopened: designer }) => {
  const { page, verdict } = designer;
  await designer.startFrom('bad-two-zones-2-1');
  const before = await designer.topology();
  const repair = verdict.root.getByRole('button', { name: /^Move master-\d to a new zone$/ });
  await repair.hover();
  await expect(designer.canvas.root).toContainText('zone-c');
  await expect(page.getByRole('tooltip')).toContainText(
    'New verdict: Survives the loss of any one host or zone',
  );
  expect(await designer.topology()).toEqual(before);
  await repair.click();
  await expect(verdict.survives('zone')).toBeVisible();
  await designer.undoButton().click();
  await expect.poll(() => designer.topology()).toEqual(before);
});

test('the keyboard alone answers the questions', async ({ designer }) => {
  const { page } = designer;
  await designer.press('find-design');
  const dialog = page.getByRole('dialog', { name: question });
  await expect(dialog).toBeVisible();
  await dialog.getByRole('radio', { name: 'On premises' }).focus();
  await page.keyboard.press('ArrowRight');
  await expect(dialog.getByRole('radio', { name: 'AWS' })).toBeFocused();
  await page.keyboard.press('Space');
  await expect(dialog.getByText('Downtime not measured').first()).toBeVisible();
  await designer.inspector.enter(
    dialog.getByRole('spinbutton', { name: 'How many hosts at most?' }),
    '2',
  );
  await expect(dialog.getByRole('heading', { name: 'Two hosts are not enough' })).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(dialog).toBeHidden();
});

test('regions ask for the round trip, and those of Azure bring their own', async ({ designer }) => {
  const { page } = designer;
  await designer.press('find-design');
  const dialog = page.getByRole('dialog', { name: question });
  await dialog.getByRole('radio', { name: 'Regions' }).click();
  await expect(dialog.getByRole('button', { name: 'Any one region' })).toBeVisible();
  await expect(dialog).toContainText('Enter the round-trip');
  await dialog.getByRole('radio', { name: 'Azure' }).click();
  for (const name of ['West Europe', 'North Europe', 'UK South']) {
    await dialog.getByRole('button', { name: 'Choose an Azure region' }).press('Enter');
    await expect(page.getByRole('menuitem').first()).toBeFocused();
    await page.keyboard.type(name);
    await expect(page.getByRole('menuitem', { name })).toBeFocused();
    await page.keyboard.press('Enter');
    await expect(page.getByRole('menu')).toBeHidden();
  }
  await expect(dialog).toContainText('waits 13 to 21 ms');
  await expectAccessible(designer, 'designs across regions');
  await designer.inspector.enter(
    dialog.getByRole('spinbutton', { name: 'Round-trip time between regions' }),
    '30',
  );
  await expect(dialog).toContainText('waits 30 ms');
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

  test('taps alone ask for racks and open the design', async ({ designer }) => {
    const { page } = designer;
    await page.getByRole('button', { name: 'Any one host', exact: true }).tap();
    const dialog = page.getByRole('dialog', { name: question });
    await dialog.getByRole('radio', { name: 'Racks' }).tap();
    await dialog.getByRole('button', { name: 'Any two hosts' }).tap();
    await dialog.getByRole('button', { name: 'Show the answer: Five hosts are enough' }).tap();
    await dialog
      .getByRole('button', { name: /^Use this design/ })
      .first()
      .tap();
    await expect(designer.canvas.shapes('rack')).toHaveCount(3);
  });
});

test('Escape and the browser’s Back close the dialog, and lose no answer', async ({ designer }) => {
  const { page } = designer;
  await designer.runCommand('find-design');
  const dialog = page.getByRole('dialog', { name: question });
  const both = dialog.getByRole('button', { name: 'One zone and one host' });
  const list = dialog.getByRole('textbox', { name: 'Host list' });
  const hosts = ['a', 'b', 'c'].map((zone, at) => `cp-${zone}\t10.20.1.1${at}\tsite-${zone}`);
  await both.click();
  await dialog.getByRole('button', { name: 'Add a zone', exact: true }).click();
  await expect(dialog.getByRole('listitem').first()).toContainText(
    'a host failure while a zone is down',
  );
  await dialog.getByText('Use your own hosts').click();
  await list.fill(hosts.join('\n'));
  await list.blur();
  for (const leave of [() => page.keyboard.press('Escape'), () => page.goBack()]) {
    await leave();
    await expect(dialog).toBeHidden();
    await designer.runCommand('find-design');
    await expect(both).toHaveAttribute('aria-pressed', 'true');
    await expect(list).toHaveValue(hosts.join('\n'));
  }
});
