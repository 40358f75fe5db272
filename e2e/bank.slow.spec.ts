import { settingsIn } from '../src/design/model/settings.ts';
import { inWords } from '../src/design/model/properties.ts';
import { bankDesign } from '../src/testing/bank-design.ts';
import { expect, test } from './fixtures.ts';
import { label, named } from './labels.ts';
import { bytesOf } from './pages/designer-page.ts';
import { readZip } from './zip.ts';

const { cluster } = bankDesign();

test('the cluster of a bank is drawn by hand, and its bundle follows the settings', async ({
  designer,
}, info) => {
  const { page, canvas, inspector, verdict } = designer;
  for (const [kind, count] of [
    ['zone', 3],
    ['control-plane', 5],
    ['etcd', 5],
    ['worker', 2],
  ] as const) {
    for (let n = 0; n < count; n += 1) await canvas.paletteEntry(kind).click();
  }
  await canvas.showWholePalette();
  await canvas.paletteEntry('external-lb').click();
  await inspector.enter(inspector.text('external-lb.name'), 'F5');
  await inspector.enter(inspector.text('external-lb.address'), '10.40.0.10');
  await inspector.root.getByRole('button', named('inspector:addDevices')).click();
  await inspector.open('sources');
  await inspector.enter(inspector.text('external-lb.sourceAddresses'), '10.40.0.16/28');
  const { hosts } = await designer.topology();
  for (const [at, { name, failureDomain }] of hosts.entries()) {
    await canvas.select(canvas.shape('host', name));
    const site = hosts.findIndex((host) => host.failureDomain === failureDomain) + 1;
    await inspector.enter(inspector.text('host.addresses'), `10.${site}0.1.${11 + at}`);
  }

  await page.getByRole('button', { name: 'Settings', exact: true }).click();
  await inspector.open('installation');
  await inspector.enter(inspector.text('cluster.imageRegistry'), 'harbor');
  await expect(inspector.root).toContainText('Write it as registry.example.com/k8s');
  for (const key of [
    'endpoint',
    'sshUser',
    'sshJumpHost',
    'packageSource',
    'imageRegistry',
    'httpProxy',
  ] as const) {
    await inspector.enter(inspector.text(`cluster.${key}`), cluster[key] ?? '');
  }
  await inspector.enter(inspector.text('cluster.noProxy'), '.bank.example');
  await inspector.enter(inspector.choice('cluster.podNetwork'), cluster.podNetwork ?? '');
  for (const key of ['auditLog', 'companyCa', 'encryptSecrets'] as const) {
    await inspector.toggle(`cluster.${key}`).click();
  }
  await expect(inspector.root).not.toContainText('Write it as');
  await expect(verdict.survives('zone')).toBeVisible();

  await designer.openPanel('files');
  await expect(designer.configs.state).toHaveText(label('files:state.ready'));
  const download = await designer.configs.downloadZip();
  await download.saveAs(info.outputPath('bank.zip'));
  const files = [...readZip(await bytesOf(download))];
  const text = (end: string) => files.find(([path]) => path.endsWith(end))?.[1].text;
  expect(text('kubeadm/init.yaml')).toContain(`imageRepository: ${cluster.imageRegistry}`);
  expect(text('worker-1/etc/http-proxy.env')).toContain(`https_proxy=${cluster.httpProxy}`);
  expect(text('tools/packages.sh')).toContain(cluster.packageSource);
  expect(text('network-team.md')).toContain('10.40.0.16/28');
  expect(text('RUNBOOK.md')).toContain('-J ops@jump.bank.example ops@10.10.1.11');
  expect(text('RUNBOOK.md')).toContain('kubernetes.csr');
});

test('the command palette leads to every setting', async ({ designer }) => {
  const { page, inspector } = designer;
  await designer.startFrom('stacked-3-zones');
  for (const { property } of settingsIn(await designer.topology())) {
    const name = inWords(property.label, 'en');
    await page.keyboard.press('Control+k');
    await page.keyboard.type(name);
    await page
      .getByRole('option')
      .filter({ has: page.getByText(name, { exact: true }) })
      .first()
      .click();
    await expect(inspector.root.getByText(name, { exact: true }).first(), name).toBeInViewport();
    await expect(inspector.root.locator(':focus'), name).toBeInViewport();
  }
});
