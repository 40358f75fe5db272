import { readFileSync } from 'node:fs';
import path from 'node:path';
import { withoutPrivateValues } from '../../../src/design/model/provenance/private-values.ts';
import { parseStoredDesign } from '../../../src/design/persistence/own-text.ts';
import { expectAccessible } from '../../support/expect-accessible.ts';
import { expect, test } from '../../support/fixtures.ts';

const name = 'asked.topology.json';
const content = readFileSync(
  path.join(import.meta.dirname, '../../released/aa3ab697', name),
  'utf8',
);

test('the cells of a v1 file are shown after a reload, and an answer uses them', async ({
  designer,
}) => {
  await designer.openFiles({ name, content });
  await expect(designer.canvas.shapes('control-plane')).toHaveCount(3);
  await test.step('an exported copy without the cells counts as the same design', async () => {
    const exported = JSON.stringify(withoutPrivateValues(parseStoredDesign(content)!));
    await designer.dropFiles({ name: 'topology.json', content: exported });
    await expect(designer.toast('matches a design that is already in this browser')).toBeVisible();
  });
  await designer.saved();
  await designer.reload();
  await designer.openPanel('problems');
  const problems = designer.panel('problems');
  await expect(problems).toContainText('cp-3 (Status: Planned; Remark: on loan until May)');
  await expect(problems).toContainText('“Node” column (pve1, pve2)');
  await expectAccessible(designer, 'stored cells');
  await problems.getByRole('button', { name: 'Hypervisors' }).click();
  const { text } = await designer.saveFile();
  expect(JSON.parse(text)).toMatchObject({ failureDomains: [{ name: 'pve1' }, { name: 'pve2' }] });
  expect(text).toContain('on loan until May');
});
