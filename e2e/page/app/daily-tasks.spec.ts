import type { Page } from '@playwright/test';
import { testIds } from '../../../src/page/ui/test-ids.ts';
import { expect, test } from '../../support/fixtures.ts';
import { namedBy } from '../../support/labels.ts';

const hosts = `Host\tIP\tSite\tRole
fra-lb-01\t10.20.1.5\tFRA-1\tHAProxy
fra-cp-01\t10.20.1.11\tFRA-1\tmaster
fra-cp-02\t10.20.1.12\tFRA-1\tmaster
fra-etcd-01\t10.20.1.21\tFRA-1\tetcd
fra-etcd-02\t10.20.1.22\tFRA-1\tetcd
muc-lb-01\t10.20.2.5\tMUC-2\tHAProxy
muc-cp-01\t10.20.2.11\tMUC-2\tmaster
muc-etcd-01\t10.20.2.21\tMUC-2\tetcd
muc-etcd-02\t10.20.2.22\tMUC-2\tetcd
wit-etcd-01\t10.20.9.21\tWITNESS\tetcd`;

async function pasteHosts(page: Page): Promise<void> {
  await page.evaluate((text) => navigator.clipboard.writeText(text), hosts);
  await page.keyboard.press('Control+v');
}

test('the verdict leads from a list of hosts to a sound design, and to a slide', async ({
  designer,
}) => {
  const { page, canvas, verdict, simulation } = designer;
  const answer = (name: string | RegExp) => verdict.root.getByRole('button', { name }).click();
  await pasteHosts(page);
  // The zones FRA-1 and WITNESS have different shapes.
  await page.getByRole('checkbox', namedBy('hosts:paste.confirm')).click();
  await page.getByRole('button', namedBy('hosts:paste.apply', { count: 10 })).click();
  await expect(verdict.sentence).toContainText('if the load balancers share a VIP');
  await answer(/^Yes, they do$/);
  await expect(verdict.sentence).toContainText('share a VLAN');
  await answer(/^Yes to both$/);
  await expect(verdict.sentence).toContainText('are on the same subnet');
  await answer('Yes, 10.20.0.0/22');
  await expect(verdict.sentence).toHaveText('Survives the loss of any one host or zone');
  for (const zone of ['FRA-1', 'WITNESS']) {
    expect(await canvas.shows(canvas.shape('zone', zone)), zone).toBe(true);
  }

  await simulation.begin();
  await simulation.fail(canvas.shape('zone', 'FRA-1'));
  const sentence = 'FRA-1 is lost: the API stays up';
  await expect(simulation.answer).toContainText('FRA-1 is lost. Requests hang for up to 10 s.');
  await expect(simulation.times).toContainText('All requests succeed');
  await expect(simulation.times).not.toContainText('Assumes');
  await simulation.answer.getByRole('button', namedBy('simulation:present')).click();
  await expect(page.getByRole('dialog').getByRole('img', { name: sentence })).toBeVisible();
});

test('a list gives its names and addresses to the hosts of a template', async ({ designer }) => {
  const { page, canvas, verdict } = designer;
  await canvas.root.getByTestId(testIds.template('external-5-5-3-zones')).click();
  await expect(designer.designName).toHaveText('Five masters with external etcd in three zones');
  await pasteHosts(page);
  const dialog = page.getByRole('dialog');
  await expect(dialog.getByRole('radio', namedBy('hosts:listUse.replace'))).toBeChecked();
  await expect(dialog).toContainText(/will be removed: lb-3, master-4, master-5, .*zone-c/);
  await expect(dialog.getByRole('status', namedBy('hosts:paste.verdict'))).toContainText(
    'Survives the loss of any one host or zone, if',
  );
  await dialog.getByRole('button', namedBy('hosts:paste.apply', { count: 10 })).click();
  await expect(canvas.shapes('host')).toHaveCount(10);
  await expect(canvas.shape('control-plane', 'muc-cp-01')).toContainText('10.20.2.11');
  await verdict.root.getByTestId(testIds.toFill).click();
  await expect(page.getByRole('textbox', { name: 'Address of api-vip' })).toHaveValue('');
  await designer.undoButton().click();
  await expect(canvas.shapes('host')).toHaveCount(13);

  await canvas.root.click({ position: { x: 5, y: 5 } });
  await pasteHosts(page);
  await dialog.getByRole('radio', namedBy('hosts:listUse.add')).click();
  await dialog.getByRole('button', namedBy('hosts:paste.apply', { count: 10 })).click();
  await expect(canvas.shapes('host')).toHaveCount(13);
  await expect(canvas.shape('control-plane', 'muc-cp-01')).toContainText('10.20.2.11');
});

test('a card leads to its address and its problems', async ({ unopened: designer }) => {
  const { page, canvas, problems } = designer;
  await designer.startFrom('bad-load-balancers-one-zone');
  const card = canvas.shape('host', 'lb-2');
  await card.getByText('10.0.0.12').dblclick();
  await expect(page.getByRole('textbox', { name: 'Address of lb-2' })).toBeFocused();
  await designer.press('show-hosts');

  const sign = card.locator('button[data-severity]');
  await sign.hover();
  await expect(sign).toHaveAttribute('title', /zone-a/);
  await sign.click();
  await expect(
    problems.of('lb/shared-domain').getByRole('button', namedBy('problems:less')),
  ).toBeVisible();
  await expect(canvas.root.getByRole('img', { name: /^Link from/ })).toHaveCount(0);
});

test('the pointer on + shows the new host and the new verdict', async ({ unopened: designer }) => {
  const { canvas, verdict } = designer;
  await designer.startFrom('external-5-5-3-zones');
  const more = canvas.root.getByRole(
    'button',
    namedBy('canvas:count.oneMore', { name: 'Masters' }),
  );
  await more.hover();
  await expect(verdict.sentence).toHaveText(
    /^With one more master: Survives the loss of any two hosts/,
  );
  await expect(canvas.root.locator('div[data-mark=added]').first()).toBeVisible();
  await expect(designer.undoButton()).toBeDisabled();
  await more.click();
  // If + moves under the resting pointer again, the canvas shows yet another master.
  await designer.page.mouse.move(0, 0);
  await expect(verdict.survives('zone')).toBeVisible();
  await expect(canvas.shapes('control-plane')).toHaveCount(6);
});
