import { settingsIn } from '../../../src/design/model/properties/setting-fields.ts';
import { translateLabel } from '../../../src/design/model/properties/registry.ts';
import { testIds } from '../../../src/page/ui/test-ids.ts';
import { expect, test } from '../../support/fixtures.ts';
import { label } from '../../support/labels.ts';
import { bytesOf } from '../../support/pages/designer-page.ts';
import { readZip } from '../../support/zip.ts';

const masters = `fra1-k8s-cp01\t10.20.1.11\tFRA-1\tmaster
fra1-k8s-cp02\t10.20.1.12\tFRA-1\tmaster
fra2-k8s-cp01\t10.20.2.11\tFRA-2\tmaster
fra2-k8s-cp02\t10.20.2.12\tFRA-2\tmaster
muc-k8s-cp01\t10.30.1.11\tMUC\tmaster`;

test('the cluster of a bank takes at most 30 actions to a zip without examples', async ({
  designer,
}) => {
  const { page, canvas, inspector, verdict } = designer;
  const click = (name: string | RegExp) => () => page.getByRole('button', { name }).click();
  const answer = (name: string) => [
    () => designer.judged().then(click('Answer…')),
    () => page.getByRole('menuitem', { name }).click(),
  ];
  const enter = (name: string, value: string) => () =>
    inspector.enter(page.getByRole('main').getByLabel(name, { exact: true }), value);
  await page.evaluate((text) => navigator.clipboard.writeText(text), masters);
  // A click, a paste and a typed value are one action each.
  const actions: readonly (() => Promise<unknown>)[] = [
    () => page.keyboard.press('Control+v'),
    click('Apply 5 rows'),
    click('Choose…'),
    () => designer.chooseBalancerOf('external'),
    () => canvas.select(canvas.shape('external-lb', 'api')),
    enter('Name', 'f5'),
    enter('Address', 'k8s-api.bank.example'),
    ...answer('In FRA-1 and FRA-2'),
    click(/^On the masters$/),
    ...answer('By BGP'),
    () => designer.press('show-hosts'),
    enter('etcd backup target', 'backup.bank.example'),
    // The names of the two appliances.
    click('Accept suggestions'),
    async () => {
      await page.keyboard.press('Control+k');
      await page.keyboard.type('SSH user');
      await page.getByRole('option').filter({ hasText: 'SSH user' }).first().click();
    },
    enter('SSH user', 'ops'),
    enter('Package source', 'https://nexus.bank.example/repository/k8s'),
    () => designer.press('show-settings'),
    enter('Round-trip time between zones', '8'),
    () => inspector.toggle('cluster.encryptSecrets').click(),
    () => inspector.toggle('cluster.auditLog').click(),
    () => inspector.toggle('cluster.companyCa').click(),
    click(/^Proxy and registry/),
    enter('HTTP proxy', 'http://proxy.bank.example:3128'),
    enter('Image registry', 'harbor.bank.example/k8s'),
    click(/^Size/),
    enter('Planned nodes', '100'),
    () => designer.press('show-files'),
  ];
  for (const action of actions) await action();
  await expect(verdict.sentence).toHaveText(
    /^Survives the loss of any two hosts or one zone \(at least one of /,
  );
  await expect(designer.files.state).toHaveText(label('files:state.ready'));
  const download = await designer.files.downloadZip();
  expect(actions.length + 1).toBeLessThanOrEqual(30);

  expect(download.suggestedFilename()).toBe('Five-masters-in-three-zones-configs.zip');
  await designer.files.chooseInstaller();
  const files = [...readZip(await bytesOf(await designer.files.downloadZip()))];
  const examples = files.filter(([, { text }]) => /example\.internal|192\.0\.2\./.test(text));
  expect(examples.map(([path]) => path)).toEqual([]);
  const text = (end: string) => files.find(([path]) => path.endsWith(end))?.[1].text;
  expect(text('kubeadm/init.yaml')).toMatch(/controlPlaneEndpoint: "?k8s-api\.bank\.example:6443/);
  expect(text('kubeadm/init.yaml')).toContain('imageRepository: harbor.bank.example/k8s');
  expect(text('etc/http-proxy.env')).toContain('https_proxy=http://proxy.bank.example:3128');
  expect(text('tools/packages.sh')).toContain('https://nexus.bank.example/repository/k8s');
  expect(files.find(([path]) => path === 'on')?.[1].text).toMatch(/^user=ops$.*=10\.20\.1\.11 /ms);
  expect(text('RUNBOOK.md')).toContain('kubernetes.csr');
});

test('the command palette leads to every setting', async ({ unopened: designer }) => {
  const { page } = designer;
  const palette = page.getByTestId(testIds.commandPalette);
  await designer.startFrom('stacked-3-zones');
  for (const { property } of settingsIn(await designer.topology())) {
    const name = translateLabel(property.label, 'en');
    await page.keyboard.press('Control+k');
    await palette.getByRole('combobox').fill(name);
    await palette
      .getByRole('option')
      .filter({ has: page.getByText(name, { exact: true }) })
      .first()
      .click();
    await expect(designer.view.locator(':focus'), name).toBeInViewport();
  }
});
