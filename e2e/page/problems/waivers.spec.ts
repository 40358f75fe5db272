import { rule as vridRange } from '../../../src/verdict/diagnostics/rules/lb/vrid-range.ts';
import type { Topology } from '../../../src/design/model/topology.ts';
import { bankDesign } from '../../../src/testing/designs/bank-design.ts';
import { topology } from '../../../src/testing/topology-builder.ts';
import { expect, test } from '../../support/fixtures.ts';
import {
  label,
  namedBy,
  partOfLabel,
  reportedBy,
  startingWith,
  wholeLabel,
} from '../../support/labels.ts';
import { bytesOf, type DesignerPage } from '../../support/pages/designer-page.ts';
import { readZip } from '../../support/zip.ts';

/** Two zones, and much that can be mended without a change of what is meant. */
const broken = topology('broken')
  .zones(2)
  .stacked(3)
  .loadBalancers(2, { priority: 255 })
  .vip('10.0.0.100', { virtualRouterId: 0 })
  .with((design) => {
    const [first, second] = design.hosts;
    if (first) first.name = 'Master_1';
    if (second) second.addresses = ['10.0.0.12/24'];
  })
  .build();

async function open(designer: DesignerPage, design: Topology): Promise<void> {
  await designer.startWith(design);
  await designer.openPanel('problems');
}

test('a problem is waived with a reason, no longer counts, and returns after undo', async ({
  unopened: designer,
}) => {
  const { canvas, inspector, page, problems, verdict } = designer;
  await open(designer, broken);
  const rule = 'lb/vrid-range';
  await expect(problems.of(rule)).toHaveCount(1);
  await canvas.select(canvas.shape('vip', 'vip'));
  await expect(inspector.root).toContainText(reportedBy(vridRange, { id: 0 }));
  await designer.openPanel('problems');
  const errors = await verdict.counts.textContent();

  await problems.expand(rule);
  await problems.of(rule).getByRole('button', namedBy('problems:waive')).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('button', namedBy('problems:waiver.save')).click();
  await expect(dialog).toContainText(partOfLabel('problems:waiver.reasonMissing'));
  await dialog
    .getByRole('textbox', namedBy('problems:waiver.reason'))
    .fill('A <lab> that is *rebuilt* nightly');
  await dialog.getByRole('button', namedBy('problems:waiver.save')).click();
  await expect(dialog).toHaveCount(0);

  await expect(problems.of(rule)).toHaveCount(0);
  await expect(verdict.counts).not.toHaveText(errors ?? '');
  const waived = page.getByRole('button', { name: startingWith('problems:waived', { count: 1 }) });
  await waived.click();
  const row = problems.of(rule);
  await expect(row).toContainText('A <lab> that is *rebuilt* nightly');

  await expect(designer.undoButton(partOfLabel(vridRange.title))).toBeVisible();
  await page.keyboard.press('Control+z');
  await expect(waived).toHaveCount(0);
  await expect(problems.of(rule)).toHaveCount(1);
  await page.keyboard.press('Control+Shift+z');
  await expect(waived).toBeVisible();

  const readme = await readmeOf(designer);
  expect(readme).toMatch(
    /^\| `lb\/vrid-range` \| vip \| .* \| A &lt;lab&gt; that is \\\*rebuilt\\\* nightly \|$/m,
  );

  await designer.openPanel('problems');
  await problems.of(rule).getByRole('button', namedBy('problems:takeBack')).click();
  await expect(waived).toHaveCount(0);
  await expect(problems.of(rule)).toHaveCount(1);
  expect(await readmeOf(designer)).not.toContain('nightly');
});

test('a phone shows the waived problems below “No problems found”', async ({
  unopened: designer,
}) => {
  const { page } = designer;
  const design = bankDesign();
  const waivers = [
    { rule: 'control-plane/support-ended', severity: 'off', reason: 'A lab' } as const,
  ];
  await open(designer, { ...design, checks: { ...design.checks, waivers } });
  await page.setViewportSize({ width: 390, height: 844 });
  await designer.openPanel('problems');
  await expect(page.getByText(label('problems:none'), { exact: true })).toBeInViewport();
  await expect(page.getByRole('button', { name: /^Waived/ })).toBeInViewport();
});

async function readmeOf(designer: DesignerPage): Promise<string> {
  await designer.openPanel('files');
  const zip = readZip(await bytesOf(await designer.files.downloadZip()));
  return zip.get('README.md')?.text ?? '';
}

test('the severity of a whole rule is changed, and an unused waiver is reported', async ({
  unopened: designer,
}) => {
  const { page, problems } = designer;
  const design = structuredClone(broken);
  design.checks.waivers.push({ rule: 'lb/vrid-collision', severity: 'off', reason: 'Long ago' });
  await open(designer, design);
  await page.getByRole('button', { name: startingWith('problems:waived', { count: 0 }) }).click();
  const unused = problems.of('lb/vrid-collision');
  await expect(unused).toContainText(partOfLabel('problems:unused'));
  await unused.getByRole('button', namedBy('problems:takeBack')).click();
  await expect(unused).toHaveCount(0);

  await expect(problems.of('lb/priority-255')).toHaveCount(2);
  await problems.expand('lb/priority-255');
  await problems.of('lb/priority-255').getByRole('button', namedBy('problems:waive')).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('radio', namedBy('problems:waiver.rule')).click();
  await dialog.getByRole('radio', namedBy('problems:one.info')).click();
  await dialog
    .getByRole('textbox', namedBy('problems:waiver.reason'))
    .fill('Until the next window');
  await dialog.getByRole('button', namedBy('problems:waiver.save')).click();
  await expect(
    problems
      .of('lb/priority-255')
      .getByText(label('problems:was', { grade: label('problems:one.error') })),
  ).toHaveCount(2);
  await expect(
    problems
      .of('lb/priority-255')
      .getByTitle(wholeLabel('problems:reason', { reason: 'Until the next window' })),
  ).toHaveCount(2);
});

test('all safe fixes are previewed, applied and undone as one step', async ({
  unopened: designer,
}) => {
  const { page, problems } = designer;
  await open(designer, broken);
  const before = await designer.saveFile();
  await page.getByRole('button', namedBy('problems:fixAll.button')).focus();
  await page.keyboard.press('Shift+F');
  const dialog = page.getByRole('dialog', namedBy('problems:fixAll.title'));
  await expect(dialog).toContainText(partOfLabel('problems:fixAll.resolved', { count: 6 }));
  await expect(dialog).toContainText('lb/vrid-range');
  await dialog.getByRole('button', namedBy('problems:files.all')).click();
  await expect(dialog.getByRole('list', namedBy('problems:files.label'))).toContainText('hosts/');
  await dialog.getByRole('button', namedBy('problems:fixAll.cancel')).click();
  expect(await designer.saveFile()).toEqual(before);

  await page.keyboard.press('Shift+F');
  await dialog.getByRole('button', namedBy('problems:fixAll.apply', { count: 6 })).click();
  await expect(dialog).toHaveCount(0);
  await expect(problems.of('lb/vrid-range')).toHaveCount(0);
  const button = page.getByRole('button', {
    name: startingWith('problems:fixAll.button', { count: 0 }),
  });
  await expect(button).toHaveAttribute('aria-disabled', 'true');
  await expect(button).toHaveAccessibleName(partOfLabel('problems:fixAll.nothing'));

  // An open problem keeps its position when others appear above it.
  await problems.expand('etcd/two-zones');
  const row = problems.of('etcd/two-zones');
  await expect(row.getByRole('button', namedBy('problems:files.all'))).toBeVisible();
  const place = async (): Promise<number> => Math.round((await row.boundingBox())?.y ?? 0);
  const placed = await place();
  await page.keyboard.press('Control+z');
  await expect(problems.of('lb/vrid-range')).toHaveCount(1);
  await expect(row).toContainText(partOfLabel('problems:whatToDo'));
  // It keeps the focus too, so it may move out from under the group's new heading of 28 px.
  await expect(row.locator(':focus')).toBeVisible();
  expect(Math.abs((await place()) - placed)).toBeLessThanOrEqual(28);
  expect(await designer.saveFile()).toEqual(before);
});

test('the list works by keyboard, also for fixes and waivers, and keeps its focus', async ({
  unopened: designer,
}) => {
  const { page, problems } = designer;
  await open(designer, broken);
  const head = problems.list.getByRole('button', { name: startingWith('problems:many.error') });
  await head.focus();
  await page.keyboard.press('ArrowLeft');
  await expect(head).toHaveAttribute('aria-expanded', 'false');
  await page.keyboard.press('ArrowRight');
  await expect(head).toHaveAttribute('aria-expanded', 'true');

  await page.keyboard.press('End');
  await expect(problems.list.locator('[data-walk]').last()).toBeFocused();
  await page.keyboard.press('Home');
  await expect(problems.list.getByRole('heading').first().getByRole('button')).toBeFocused();
  await page.keyboard.press('ArrowDown');
  const first = problems.list.getByRole('listitem').first();
  await page.keyboard.press('Enter');
  await expect(first).toContainText(partOfLabel('problems:whatToDo'));
  await page.keyboard.press('Enter');
  await expect(first).not.toContainText(partOfLabel('problems:whatToDo'));

  const rule = problems.list.getByRole('button', { name: /lb\/vrid-range$/ });
  await rule.focus();
  await page.keyboard.press('f');
  await expect(problems.fix('lb/vrid-range')).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(problems.of('lb/vrid-range')).toHaveCount(0);
  // The row that took its place has the focus.
  await expect.poll(() => problems.list.locator('[data-walk]:focus').count()).toBe(1);

  await problems.list
    .getByRole('button', { name: /lb\/priority-255$/ })
    .first()
    .focus();
  await page.keyboard.press('w');
  await expect(page.getByRole('dialog')).toContainText(partOfLabel('problems:waiver.title'));
  await page.keyboard.press('Escape');
  await expect(
    problems.list.getByRole('button', { name: /lb\/priority-255$/ }).first(),
  ).toBeFocused();
});

test('groups and filters stay while other panels are looked at', async ({ unopened: designer }) => {
  const { page, problems } = designer;
  // Only a long list has filters.
  const twins = Array.from({ length: 30 }, (_, at) => ({
    ...broken.hosts[2]!,
    id: `twin-${at}`,
    name: `twin-${at}`,
    addresses: [`10.0.0.${150 + (at % 15)}`],
  }));
  await open(designer, { ...broken, hosts: [...broken.hosts, ...twins] });
  await page.getByRole('combobox', namedBy('problems:groupBy')).click();
  await page.getByRole('option', namedBy('problems:grouping.element')).click();
  await expect(problems.list.getByRole('heading', { name: /^vip/ })).toBeVisible();
  await page.getByRole('checkbox', namedBy('problems:fixableOnly')).click();
  await expect(problems.of('etcd/rtt-missing')).toHaveCount(0);
  await designer.openPanel('files');
  await designer.openPanel('problems');
  await expect(problems.list.getByRole('heading', { name: /^vip/ })).toBeVisible();
  await expect(page.getByRole('checkbox', namedBy('problems:fixableOnly'))).toBeChecked();
  await page.getByRole('combobox', namedBy('problems:category')).click();
  await page.getByRole('option', namedBy('problems:categories.naming')).click();
  await expect(problems.list.getByRole('listitem')).toHaveCount(1);
  await page.getByRole('radio', namedBy('problems:severity.error')).click();
  await expect(problems.of('naming/hostname-invalid')).toHaveCount(1);
  await page.getByRole('searchbox', namedBy('problems:search')).fill('no such words');
  await expect(page.getByText(label('problems:noMatch'))).toBeVisible();
});
