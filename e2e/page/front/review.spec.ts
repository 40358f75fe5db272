import { expect, test } from '../../support/fixtures.ts';
import type { DesignerPage } from '../../support/pages/designer-page.ts';
import { isPlaceholderIn } from '../../../src/testing/designs/placeholders.ts';

const masters = ['anna', 'bert', 'cleo', 'dora', 'emil'];

/** A host list in two sites, with one hypervisor for each master. */
function hostRows(workers: number, base = 0): string[] {
  const row = (name: string, role: string, number: number, at: number): string =>
    `${name},${role},10.42.16.${base + number},${at % 2 === 0 ? 'Aarhus' : 'Odense'},esx-${at + 1}`;
  return [
    ...masters.map((name, at) => row(name, 'master+etcd', 11 + 2 * at, at)),
    ...[0, 1].map((at) => row(`nf-lb0${at + 1}`, 'lb', 8 + at, at)),
    ...Array.from({ length: workers }, (_, at) =>
      row(`wk-${at + 1}x`, 'worker', 40 + 3 * at, at % 2),
    ),
    `api,vip,10.42.16.${base + 10},,`,
  ];
}

async function paste(designer: DesignerPage, rows: readonly string[]): Promise<void> {
  const text = ['name,role,ip,site,hypervisor', ...rows].join('\n');
  await designer.page.evaluate((it) => navigator.clipboard.writeText(it), text);
  await designer.page.keyboard.press('Control+v');
  await designer.page.getByRole('button', { name: /^Apply \d+ rows/ }).click();
  await designer.canvas.arrived();
  await designer.judged();
}

/** Each host whose address is typed, with its location. */
async function typedHosts(designer: DesignerPage): Promise<string[]> {
  const design = await designer.topology();
  return design.hosts
    .filter(({ addresses }) => !isPlaceholderIn(design, addresses[0]!))
    .map(({ name, addresses, failureDomain }) => `${name} ${addresses[0]} ${failureDomain}`)
    .toSorted();
}

async function chooseFront(designer: DesignerPage, front: 'pair' | 'kubeVip'): Promise<void> {
  await designer.page.getByTitle('How do clients reach the API?').click();
  await designer.frontChoice(front).click();
  await designer.judged();
}

test('+ and “Add another” name the typed hosts that they bring back', async ({
  designer,
  page,
}) => {
  await paste(designer, hostRows(2));
  const typed = await typedHosts(designer);
  for (const [layer, names] of [
    ['control-plane', 'dora, emil'],
    ['load-balancer', 'nf-lb02'],
    ['worker', 'wk-2x'],
  ]) {
    const buttons = page.locator(`[data-counter=${layer}] button`);
    // A pointer that rests on + shows a preview, which hides the other counters.
    await page.mouse.move(0, 0);
    await buttons.first().click();
    await expect(designer.undoButton(new RegExp(`Remove .*${names!.slice(-4)}`))).toBeVisible();
    await buttons.last().hover();
    await expect(buttons.last()).toHaveAttribute('title', `Bring back ${names}`);
    if (layer !== 'worker')
      await expect(designer.verdict.root).toContainText(`Brings back ${names}.`);
    await buttons.last().click();
    await expect(designer.undoButton(new RegExp(`restores ${names}`))).toBeVisible();
    expect(await typedHosts(designer)).toEqual(typed);
  }

  await page.mouse.move(0, 0);
  await designer.canvas.select(designer.canvas.shape('host', 'bert'));
  await page.keyboard.press('Delete');
  await designer.canvas.select(designer.canvas.shape('host', 'anna'));
  await designer.inspector.root.getByRole('button', { name: 'Bring back bert' }).click();
  await expect(designer.inspector.root.getByRole('button', { name: 'Add another' })).toBeVisible();
  expect(await typedHosts(designer)).toEqual(typed);
});

test('the counter of many workers brings them back', async ({ designer, page }) => {
  await paste(designer, hostRows(30));
  const typed = await typedHosts(designer);
  const stack = page
    .locator('.react-flow__node')
    .filter({ has: page.getByRole('textbox') })
    .first();
  const [minus, plus] = [stack.getByRole('button').first(), stack.getByRole('button').last()];
  await minus.click();
  await plus.hover();
  await expect(plus).toHaveAttribute('title', /^Bring back wk-\d+x$/);
  await plus.click();
  await expect(designer.undoButton(/restores/)).toBeVisible();
  expect(await typedHosts(designer)).toEqual(typed);
});

test('absent load balancers move with their subnet, and stay typed', async ({ designer, page }) => {
  await paste(designer, hostRows(0));
  const typed = await typedHosts(designer);
  await chooseFront(designer, 'kubeVip');
  await designer.openPanel('hosts');
  await designer.hostsCell('Network 10.42.16.0/24').fill('10.42.77.0/24');
  await page.keyboard.press('Enter');
  await chooseFront(designer, 'pair');
  await designer.hostsCell('Address of api').fill('10.42.77.200');
  await page.keyboard.press('Enter');
  expect(await typedHosts(designer)).toEqual(typed.map((each) => each.replace('.16.', '.77.')));
});

test('a third site with its own subnet leads to an endpoint that is not red', async ({
  designer,
  page,
}) => {
  await paste(
    designer,
    hostRows(0).map((row) => row.replace('Aarhus,esx-5', 'Vejle,esx-5')),
  );
  await chooseFront(designer, 'kubeVip');
  await designer.openPanel('hosts');
  await designer.hostsCell('Address of emil').fill('172.23.8.22');
  await page.keyboard.press('Enter');
  await designer.judged();
  await designer.verdict.root
    .getByRole('button', { name: 'How do clients reach the API?' })
    .click();
  await designer.frontChoice('dns').click();
  await designer.judged();
  await expect(designer.verdict.survives('zone')).toBeVisible();
});

test('only the button renumbers typed addresses', async ({ designer, page }) => {
  await paste(designer, hostRows(0, 130));
  const typed = await typedHosts(designer);
  await designer.openPanel('hosts');
  const network = designer.hostsCell('Network 10.42.16.0/24');
  const renumber = page.getByRole('button', { name: 'Renumber 8 addresses', exact: true });
  await network.fill('10.42.16.0/25');
  await page.keyboard.press('Enter');
  await expect(renumber).toBeFocused();
  await network.focus();
  await designer.hostsCell('Name of anna').click();
  await expect(network).toHaveAccessibleDescription(/click “Renumber 8 addresses”/);
  expect(await typedHosts(designer)).toEqual(typed);

  await renumber.click();
  await expect(designer.hostsCell('Network 10.42.16.0/25')).toBeFocused();
});
