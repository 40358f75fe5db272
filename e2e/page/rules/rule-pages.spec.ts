import { rule as evenMembers } from '../../../src/verdict/diagnostics/rules/etcd/even-members.ts';
import { rule as sharedDomain } from '../../../src/verdict/diagnostics/rules/lb/shared-domain.ts';
import { rule as vridRange } from '../../../src/verdict/diagnostics/rules/lb/vrid-range.ts';
import { fixKindPrefix, pageWords } from '../../../src/help/rule-pages/words.ts';
import { expectAccessible } from '../../support/expect-accessible.ts';
import { expect, test } from '../../support/fixtures.ts';
import { label, namedBy, partOfLabel } from '../../support/labels.ts';
import { inLanguage } from '../../../src/design/model/message.ts';

const rule = 'lb/shared-domain';

test('a problem links to the page of its rule, with two pictures, and back', async ({
  unopened: designer,
}) => {
  const { page, problems, rules } = designer;
  await designer.startFrom('bad-load-balancers-one-zone');
  await designer.openPanel('problems');
  await problems.expand('failure-domain/zone-not-survived');
  await problems.expand(rule);
  await problems.of(rule).getByRole('button', namedBy('problems:about')).click();
  await expect(rules.title(sharedDomain.title.en)).toBeVisible();
  await expect(rules.rule(rule)).toHaveAttribute('aria-current', 'page');
  await expect(rules.page).toContainText(partOfLabel('rules:here', { count: 1 }));
  await expect(rules.page).toContainText(fixKindPrefix('suggestion', 'en'));
  await expect(rules.pictures).toHaveCount(2);
  for (const picture of await rules.pictures.all()) {
    const width = await picture.evaluate((image) => (image as HTMLImageElement).naturalWidth);
    expect(width).toBeGreaterThan(100);
  }
  await expect(rules.page.getByRole('heading', namedBy(pageWords.good))).toBeVisible();
  await expect(rules.page.getByRole('link').first()).toHaveAttribute('href', /^https:/);

  await expectAccessible(designer, 'page of a rule', '[role=dialog]');

  await page.keyboard.press('Escape');
  await expect(rules.root).toBeHidden();
  const opener = problems.of(rule).getByRole('button', namedBy('problems:about'));
  await expect(opener).toBeFocused();
});

test('the list is loaded on demand, searched and walked by keyboard alone', async ({
  designer,
}) => {
  const { page, rules } = designer;
  const code = (): Promise<string[]> =>
    page.evaluate(() =>
      performance
        .getEntriesByType('resource')
        .flatMap(({ name }) => (name.includes('rules-dialog') ? [name] : [])),
    );
  expect(await code()).toEqual([]);
  await designer.runCommand('show-rules');
  await expect(rules.search).toBeFocused();
  expect(await code()).not.toEqual([]);
  await page.keyboard.type(vridRange.title.en);
  await expect(rules.rule('lb/vrid-range')).toBeVisible();
  await expect(rules.rule('etcd/no-members')).toHaveCount(0);
  await page.keyboard.press('ArrowDown');
  await expect(rules.rules.first()).toBeFocused();
  await page.keyboard.press('End');
  await expect(rules.rules.last()).toBeFocused();
  await rules.rule('lb/vrid-range').focus();
  await page.keyboard.press('Enter');
  await expect(rules.title(vridRange.title.en)).toBeVisible();
  await expect(rules.page).toContainText('300 → ');
  await expect(rules.pictures).toHaveCount(2);
  await rules.search.fill('no rule says this');
  await expect(rules.root).toContainText(partOfLabel('rules:noMatch'));
  await page.keyboard.press('Escape');
  await page.keyboard.press('Escape');
  await expect(rules.root).toBeHidden();
});

test('in Chinese', async ({ designer }) => {
  const { rules } = designer;
  await designer.switchLanguage();
  await designer.page.keyboard.press('ControlOrMeta+k');
  const name = label('app:actions.show-rules', {}, 'zh');
  await designer.page.getByRole('dialog').getByRole('combobox').fill(name);
  await designer.page.getByRole('option', { name }).first().click();
  await rules.search.fill(inLanguage(vridRange.title, 'zh'));
  await rules.rule('lb/vrid-range').click();
  await expect(rules.title(inLanguage(vridRange.title, 'zh'))).toBeVisible();
  await expect(rules.page).toContainText(label('rules:hereNone', {}, 'zh'));
  await expect(rules.page).toContainText(fixKindPrefix('safe', 'zh'));
  await expect(rules.pictures).toHaveCount(2);
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 } });

  test('list and page are shown one at a time, and nothing is isolated', async ({ designer }) => {
    const { rules } = designer;
    await designer.chooseFromMenu('show-rules');
    await rules.rule('etcd/even-members').click();
    await expect(rules.title(evenMembers.title.en)).toBeVisible();
    await expect(rules.search).toBeHidden();
    await expect(rules.pictures).toHaveCount(2);
    const overflow = await rules.page.evaluate(
      (element) => element.scrollWidth - element.clientWidth,
    );
    expect(overflow).toBeLessThanOrEqual(0);
    await rules.root.getByRole('button', namedBy('rules:list')).click();
    await expect(rules.search).toBeFocused();
    await expect(rules.page).toBeHidden();
  });
});
