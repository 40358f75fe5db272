import { loadBalancerExplanations } from '../src/bundle/explanations/load-balancer.ts';
import { localized } from '../src/design/model/message.ts';
import { missingAddress } from '../src/bundle/notes.ts';
import type { SiteHost } from '../src/design/site/site.ts';
import { expect, test } from './fixtures.ts';
import { named, part, startingWith } from './labels.ts';
import { bytesOf } from './pages/designer-page.ts';
import { readZip } from './zip.ts';

test.beforeEach(async ({ designer }) => {
  await designer.startFrom('stacked-3-zones');
  await designer.openPanel('files');
});

test('shows the file tree and the content of files, and remembers its grouping', async ({
  designer,
}) => {
  const { configs } = designer;
  for (const folder of ['hosts', 'checks', 'docs']) {
    await expect(
      configs.tree.getByRole('treeitem', { name: new RegExp(`^${folder}\\b`) }),
    ).toBeVisible();
  }
  const haproxy = 'hosts/lb-1/etc/haproxy/haproxy.cfg';
  await configs.open(haproxy);
  await expect(configs.content(haproxy)).toContainText('mode tcp');
  const keepalived = 'hosts/lb-1/etc/keepalived/keepalived.conf';
  await configs.open(keepalived);
  await expect(configs.content(keepalived)).toContainText('vrrp_instance');
  await expect(configs.file(keepalived)).toContainText('0644');
  await configs.open('hosts/lb-1/install.sh');
  await expect(configs.file('hosts/lb-1/install.sh')).toContainText('0755');

  await configs.root.getByRole('radio', named('configs:byKind')).click();
  await configs.tree.getByRole('treeitem', { name: startingWith('configs:kinds.kubeadm') }).click();
  await configs.tree.getByRole('treeitem', { name: 'master-2 · join.yaml' }).click();
  await expect(configs.file('hosts/master-2/etc/kubernetes/kubeadm/join.yaml')).toBeVisible();
  await designer.reload();
  await designer.openPanel('files');
  await expect(configs.root.getByRole('radio', named('configs:byKind'))).toBeChecked();
});

test('marks changes since the last export, also after a reload', async ({ designer }) => {
  const { canvas, configs, inspector } = designer;
  const path = 'hosts/lb-2/etc/keepalived/keepalived.conf';
  await configs.open(path);
  await expect(configs.root).toContainText(part('configs:neverExported'));
  await canvas.select(canvas.shape('load-balancer', 'lb-2'));
  await inspector.open('vips');
  await inspector.enter(inspector.number('load-balancer.priority'), '88');
  await designer.openPanel('files');
  await configs.open(path);
  await expect(configs.content(path)).toContainText('priority 88');
  await expect(configs.changedLines(path)).toHaveCount(0);

  await configs.downloadZip();
  await expect(configs.root).toContainText(
    new RegExp(`${part('configs:sinceNothing').source}20\\d\\d`),
  );
  await designer.openPanel('settings');
  await inspector.open('vips');
  await inspector.enter(inspector.number('load-balancer.priority'), '77');
  await designer.openPanel('files');
  await configs.open(path);
  await expect(configs.changedLines(path)).toContainText(['priority 77']);
  await expect(configs.root).toContainText(part('configs:since'));
  await configs.root.getByRole('radio', named('configs:changed')).click();
  await expect(configs.tree.getByRole('treeitem', { name: /keepalived\.conf/ })).toHaveCount(1);
  await configs.file(path).getByRole('button', named('configs:showDiff')).click();
  await expect(configs.file(path).getByRole('deletion')).toContainText('priority 88');

  await designer.reload();
  await designer.openPanel('files');
  await configs.open(path);
  await expect(configs.changedLines(path)).toContainText(['priority 77']);

  await test.step('a renamed host: its files are new, the old ones are removed', async () => {
    await canvas.rename(canvas.shape('host', 'master-3'), 'cp-berlin');
    await designer.openPanel('files');
    await configs.open('hosts/cp-berlin/install.sh');
    await expect(configs.root).toContainText(part('configs:isNew'));
    await configs.open('hosts/master-3/install.sh');
    await expect(configs.root).toContainText(part('configs:isRemoved'));
  });
  await configs.root.getByRole('button', named('configs:forget')).click();
  await expect(configs.root).toContainText(part('configs:neverExported'));
});

test('explains the purpose of a file, its lines, its limits, and why it is missing', async ({
  designer,
}) => {
  const { canvas, configs, inspector } = designer;
  const path = 'hosts/lb-1/etc/haproxy/haproxy.cfg';
  await configs.open(path);
  const explained = loadBalancerExplanations.find((each) => each.path.test(path))!;
  const { reason } = explained.lines.find(({ line }) => line.test('balance leastconn'))!;
  const about = configs.file(path).getByRole('complementary', named('configs:explain'));
  await expect(about).toContainText(part(localized(explained.about)));
  await about.getByRole('button', { name: /balance leastconn/ }).click();
  await expect(configs.content(path).getByText('balance leastconn')).toBeInViewport();
  const noted = configs.content(path).locator('.cm-notedLine', { hasText: 'balance leastconn' });
  await expect(noted).toHaveAttribute('title', part(localized(reason)));
  await noted.click();
  await expect(about.locator('[aria-current=true]')).toContainText('balance leastconn');

  const vars = 'tools/kubespray/inventory/group_vars/all/etcd.yml';
  await configs.open(vars);
  await expect(configs.file(vars)).toContainText(part('configs:limits'));
  await configs.file(vars).getByRole('button', named('configs:explain')).click();
  await expect(configs.file(vars)).not.toContainText(part('configs:limits'));

  await test.step('a file that cannot be written, with the reason', async () => {
    await canvas.select(canvas.shape('host', 'master-2'));
    await inspector.text('host.addresses').press('Backspace');
    await inspector.enter(inspector.text('host.addresses'), '10.0.0.999');
    const path = 'hosts/master-2/etc/kubernetes/kubeadm/join.yaml';
    await designer.openPanel('files');
    await configs.open(path);
    await expect(configs.file(path)).toContainText(part('configs:absentTitle'));
    await expect(configs.file(path)).toContainText(
      part(missingAddress({ host: { name: 'master-2' } } as SiteHost, '').text, {
        host: 'master-2',
      }),
    );
    await configs.root.getByRole('searchbox').fill('master-2 join');
    await expect(configs.tree.getByTitle(path, { exact: true })).toContainText(
      part('configs:absent'),
    );
  });
});

test('downloads a zip with all files and their permissions', async ({ designer }) => {
  const { configs } = designer;
  const download = await configs.downloadZip();
  expect(download.suggestedFilename()).toBe('quorate-stacked-3-zones.zip');
  const zip = await bytesOf(download);
  const entries = readZip(zip);
  const roles = {
    'lb-1': [
      'etc/haproxy/haproxy.cfg',
      'etc/keepalived/keepalived.conf',
      'etc/keepalived/chk_lb.sh',
      'install.sh',
    ],
    'master-1': ['etc/kubernetes/kubeadm/init.yaml', 'install.sh'],
    'master-2': ['etc/kubernetes/kubeadm/join.yaml', 'install.sh'],
    'worker-1': ['etc/kubernetes/kubeadm/join-worker.yaml', 'install.sh'],
  };
  const paths = [
    'README.md',
    'RUNBOOK.md',
    'topology.json',
    ...Object.entries(roles).flatMap(([host, files]) =>
      files.map((file) => `hosts/${host}/${file}`),
    ),
  ];
  expect([...entries.keys()]).toEqual(expect.arrayContaining(paths));
  for (const [path, { mode, text }] of entries) {
    expect(mode, path).toBe(path.endsWith('.sh') ? 0o755 : mode & 0o644);
    expect(text.endsWith('\n') && !text.includes('\r'), `line ends of ${path}`).toBe(true);
    expect(path).not.toMatch(/^\/|\\|(^|\/)\.\.?(\/|$)/);
  }
  expect(entries.get('hosts/lb-1/etc/haproxy/haproxy.cfg')?.text).toContain('10.0.0.23:6443');
  expect([...entries.values()].some(({ text }) => text.includes('PRIVATE KEY-----'))).toBe(false);

  await test.step('opened: the same design', async () => {
    const before = await designer.saveFile();
    expect(entries.get('topology.json')?.text).toBe(before.text);
    await designer.press('new-design');
    await expect(designer.canvas.shapes('host')).toHaveCount(0);
    await designer.openFiles({ name: download.suggestedFilename(), content: zip });
    await expect(designer.canvas.shapes('host')).toHaveCount(8);
    expect(await designer.saveFile()).toEqual(before);
  });
});
