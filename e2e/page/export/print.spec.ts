import { expect, test } from '../../support/fixtures.ts';

test.use({ colorScheme: 'dark' });

test('prints the page for Word in black on white, without the designer', async ({
  unopened: designer,
}) => {
  const { page, main } = designer;
  await designer.startFrom('stacked-3-zones');
  // The browser's dialog would wait for a person.
  await page.evaluate(() => {
    window.print = () => dispatchEvent(new Event('beforeprint'));
  });
  await page.keyboard.press('ControlOrMeta+p');
  const paper = page.locator('body > article');
  await expect(paper).toBeAttached();
  await expect(paper).toBeHidden();

  await page.emulateMedia({ media: 'print' });
  await expect(main).toBeHidden();
  await expect(paper).toContainText(
    /Survives the loss of any one host or zone[^]*What if[^]*Machines[^]*not specified[^]*Open problems/,
  );
  await expect(paper.locator('> svg')).toBeVisible();
  await expect(page.locator('body')).toHaveCSS('background-color', 'rgb(255, 255, 255)');
  await expect(paper).toHaveCSS('color', 'rgb(0, 0, 0)');
  const file = (await page.pdf({ format: 'A4' })).toString('latin1');
  expect(file.match(/\/Type \/Page\b/g)?.length).toBeGreaterThan(1);
  await expect(paper).toHaveCount(0);
});

test('prints the same from the menu of the browser', async ({ unopened: designer }) => {
  const { page } = designer;
  await designer.startFrom('stacked-3-zones');
  await page.evaluate(() => {
    const keep = (): void => {
      document.body.dataset['printed'] =
        document.querySelector('body > article')?.textContent ?? '';
    };
    addEventListener('beforeprint', keep);
  });
  await expect(async () => {
    await page.pdf();
    expect(await page.locator('body').getAttribute('data-printed')).toContain('Open problems');
  }).toPass();
});
