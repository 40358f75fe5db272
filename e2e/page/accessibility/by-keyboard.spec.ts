import { readFile } from 'node:fs/promises';
import type { Locator } from '@playwright/test';
import { kindTitle } from '../../../src/design/model/wording/kind-names.ts';
import { expect, test } from '../../support/fixtures.ts';
import { label, namedBy, partOfLabel } from '../../support/labels.ts';
import type { DroppedKind } from '../../support/pages/canvas.ts';
import { readZip } from '../../support/zip.ts';

test('a design is created, broken, fixed and exported without a pointer', async ({ designer }) => {
  test.slow();
  const { page, canvas, verdict, problems } = designer;
  const { keyboard } = page;
  const heard = page.locator('span[aria-live="polite"]');
  const press = async (...keys: readonly string[]): Promise<void> => {
    for (const key of keys) await keyboard.press(key);
  };
  /** Opens the list of what can be added where the keyboard is, and chooses by typing. */
  const add = async (kind: DroppedKind, name: string): Promise<void> => {
    await press('a');
    const entry = canvas.addition(kind);
    await expect(entry).toBeVisible();
    await keyboard.type(kindTitle(kind, 'en').slice(0, 4));
    await expect(entry).toBeFocused();
    await press('Enter');
    await expect(canvas.shape(kind, name)).toBeFocused();
  };
  /** Chooses from a searched list by typing. */
  const choose = async (words: string): Promise<void> => {
    await expect(page.getByRole('combobox', { expanded: true })).toBeFocused();
    await keyboard.type(words);
    await expect(page.getByRole('option').first()).toContainText(words);
    await press('Enter');
    await expect(page.getByRole('combobox', { expanded: true })).toHaveCount(0);
  };
  /** Presses a key until the focus has come to something. */
  const walkTo = async (stop: Locator, key: string): Promise<void> => {
    for (let n = 0; n < 30; n += 1) {
      if (await stop.evaluateAll(([each]) => each === document.activeElement)) return;
      await press(key);
    }
    await expect(stop).toBeFocused();
  };
  // Whoever uses a pointer after all is found out.
  await page.evaluate(() =>
    addEventListener('pointerdown', () => {
      document.body.dataset['pointed'] = 'yes';
    }),
  );

  await test.step('three zones, each with a master and its etcd member', async () => {
    await walkTo(canvas.root.getByRole('tree', namedBy('canvas:title')), 'Control+F6');
    await add('region', 'region-1');
    // What the keys do is told with the canvas, not again with every shape.
    await expect(canvas.shape('region', 'region-1')).toHaveAccessibleDescription('');
    for (const [at, letter] of ['a', 'b', 'c'].entries()) {
      await add('zone', `zone-${letter}`);
      await add('control-plane', `master-${at + 1}`);
      // The other masters bring their members.
      if (at === 0) await add('etcd', 'master-1');
    }
  });

  await test.step('two load balancers behind a VIP', async () => {
    // From the master up to its host and zone, then to the next zone.
    await press('ArrowUp', 'ArrowUp', 'ArrowLeft');
    await expect(canvas.shape('zone', 'zone-b')).toBeFocused();
    await add('load-balancer', 'lb-1');
    // A host with one component is one shape.
    await press('ArrowUp', 'ArrowLeft');
    await expect(canvas.shape('zone', 'zone-a')).toBeFocused();
    await add('load-balancer', 'lb-2');
    await expect(verdict.survives('zone')).toBeVisible();
    await expect(heard).toHaveText(/^Survives .*zone/);
  });

  await test.step('a link is taken away and drawn again', async () => {
    const balancer = canvas.shape('load-balancer', 'lb-2');
    const expectLinked = async (): Promise<void> => {
      const names = 'master-1, master-2, master-3';
      await expect(balancer).toHaveAccessibleName(partOfLabel('canvas:aria.forwardsTo', { names }));
      await expect(balancer).toHaveAccessibleName(
        partOfLabel('canvas:aria.mayHold', { names: 'api-vip' }),
      );
    };
    await expectLinked();
    await press('Shift+F10');
    const links = page.getByRole('menuitem', namedBy('canvas:menu.links'));
    await expect(links).toBeVisible();
    // One letter: a menu goes to what is typed a moment after each, and would come back for the next.
    await press(label('canvas:menu.links').charAt(0).toLowerCase());
    await expect(links).toBeFocused();
    await press('ArrowRight');
    for (const master of ['master-1', 'master-2', 'master-3']) {
      const link = page.getByRole(
        'menuitem',
        namedBy('canvas:aria.link', { from: 'lb-2', to: master }),
      );
      await expect(link).toBeFocused();
      // The menu moves its focus a moment after the key, so the next one waits for it.
      if (master !== 'master-3') await press('ArrowDown');
    }
    await press('Enter');
    await expect(balancer).toBeFocused();
    await press('Delete');
    await expect(canvas.shape('control-plane', 'master-3')).toHaveAccessibleName(
      new RegExp(`${partOfLabel('canvas:aria.reachedFrom', { names: 'lb-1' }).source}(,|$)`),
    );
    await press('c');
    await choose('master-3');
    await expectLinked();
    await expect(balancer).toBeFocused();
  });

  await test.step('addresses for all', async () => {
    await press('Control+k');
    await choose(label('app:actions.show-hosts'));
    const fill = designer.hostsCell('Host subnet');
    await expect(fill).toBeVisible();
    await walkTo(designer.hostsCell('Cluster name'), 'Tab');
    await press('Control+End');
    await walkTo(fill, 'Shift+Tab');
    await keyboard.type('10.0.0.0/24\n');
    await expect(designer.hostsCell('Interface of lb-1')).toBeFocused();
    await keyboard.type('ens192\n');
    // Passes the second interface, the API's name and the backup target.
    await keyboard.type('\n\n\n');
    await expect(page.getByRole('button', { name: label('hosts:keep') })).toBeFocused();
    await press('Enter');
    await expect(page.getByText(label('hosts:footer.done'))).toBeVisible();
    await press('Control+Shift+F6');
    await expect(canvas.root.locator('.react-flow__node:focus')).toBeVisible();
  });

  await test.step("a master moves into another master's zone, and the fix moves it away", async () => {
    // The last shape is the cluster of etcd in the margin, and its members are right of it.
    await press('End');
    await walkTo(canvas.shape('etcd', 'master-3'), 'ArrowRight');
    await walkTo(canvas.shape('host', 'master-3'), 'ArrowUp');
    await press('m');
    await choose('zone-a');
    await expect(heard).toHaveText(/^Fails if zone-a is lost/);
    const row = problems.of('etcd/two-zones');
    await press('Control+k');
    await choose(label('app:actions.show-problems'));
    await expect(row).toHaveCount(1);
    await walkTo(page.locator('[data-panel=problems] li :focus'), 'Tab');
    await press('Home');
    await walkTo(row.getByRole('button', { name: 'etcd/two-zones' }), 'ArrowDown');
    await press('f');
    await expect(problems.fix('etcd/two-zones')).toBeFocused();
    await press('Enter');
    await expect(row).toHaveCount(0);
    await expect(verdict.survives('zone')).toBeVisible();
  });

  await test.step('the bundle', async () => {
    const download = page.waitForEvent('download');
    await press('Shift+E');
    const file = await download;
    expect(file.suggestedFilename()).toMatch(/^Three-masters.*\.zip$/);
    const zip = readZip(await readFile(await file.path()));
    expect(zip.get('hosts/lb-1/etc/haproxy/haproxy.cfg')?.text).toContain('server master-3 ');
    expect(await page.locator('body').getAttribute('data-pointed')).toBeNull();
  });
});

test('the first Enter on a card moves the focus into the inspector, which is still loading', async ({
  unopened: designer,
}) => {
  const { page, canvas, inspector } = designer;
  await designer.startFrom('stacked-3-zones');
  await canvas.shape('host', 'lb-1').press('Enter');
  await inspector.root.getByRole('textbox').first().waitFor();
  await page.keyboard.press('Tab');
  await expect(inspector.root.locator(':focus')).toHaveCount(1);
});
