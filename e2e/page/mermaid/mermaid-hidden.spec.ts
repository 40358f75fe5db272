import { encodeTopology } from '../../../src/design/persistence/encoded-topology.ts';
import { designFromPastedHosts } from '../../../src/testing/edits/pasted-rows.ts';
import { expect, test } from '../../support/fixtures.ts';

const names = ['cp-1', 'cp-2', 'cp-3', 'payroll-1', 'payroll-2', 'payroll-3', 'payroll-4'];
const rows = names.map(
  (name, at) => `${name}.secret.example,10.63.0.${at + 21},${at < 3 ? 'master+etcd' : 'worker'}`,
);
const design = designFromPastedHosts(
  ['name,ip,role', 'vip,10.63.0.10,kube-vip', ...rows].join('\n'),
);

test('the text omits counted workers and domains, and Apply keeps them', async ({
  unopened: designer,
  baseURL,
}) => {
  const { mermaid, page } = designer;
  await page.goto(`${baseURL}#${encodeTopology(design)}`);
  await designer.openPanel('mermaid');
  await mermaid.show('cluster');
  const before = await designer.topology();
  const text = await mermaid.copy();
  expect(text).not.toMatch(/secret|payroll/);
  expect(await mermaid.shownText()).toBe(text);

  await mermaid.text.click();
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.insertText(
    text
      .replace('(cp-1)', '(athos)')
      .replace(/.*cp-3.*\n/, '')
      .replaceAll('4 workers', '5 workers'),
  );
  await expect(mermaid.state).toContainText('removes the master cp-3');
  await mermaid.decide('apply');
  await expect(mermaid.state).toHaveCount(0);
  const { hosts } = await designer.topology();
  const [first, second, , ...workers] = before.hosts;
  expect(hosts.slice(0, -1)).toEqual([
    { ...first, name: 'athos.secret.example' },
    second,
    ...workers,
  ]);
  expect(hosts).toHaveLength(names.length);
});
