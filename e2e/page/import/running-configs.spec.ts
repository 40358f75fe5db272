import { mkdirSync, writeFileSync } from 'node:fs';
import { rule } from '../../../src/verdict/diagnostics/rules/lb/weight-too-small.ts';
import { expectAccessible } from '../../support/expect-accessible.ts';
import { expect, test } from '../../support/fixtures.ts';
import { namedBy, reportedBy } from '../../support/labels.ts';
import { asChosenFile } from '../../support/pages/designer-page.ts';
import { componentSummary } from '../../support/pages/dialogs.ts';

const haproxy = `frontend api
  bind *:6443
  mode tcp
  timeout client 50s
  default_backend masters
backend masters
  mode tcp
  timeout server 50s
  server m1 10.0.0.11:6443 check
  server m2 10.0.0.12:6443 check
  server m3 10.0.0.13:6443 check
`;

const keepalived = (priority: number): string => `vrrp_script chk_haproxy {
  script "pidof haproxy"
  weight 2
}
vrrp_instance api {
  interface eth1
  virtual_router_id 51
  priority ${priority}
  authentication {
    auth_type PASS
    auth_pass s3cr3t
  }
  virtual_ipaddress {
    10.0.0.100/24
  }
  track_script {
    chk_haproxy
  }
}
`;

test('the config files of a cluster give one design, with their problem', async ({ designer }) => {
  const { canvas, imports } = designer;
  await designer.dropFiles({
    name: 'web.cfg',
    content: 'listen web\n  bind *:80\n  server a 10.0.0.1:80\n',
  });
  await expect(designer.toast(/web\.cfg.*kube-apiserver/)).toHaveCount(1);

  await designer.dropFiles(
    { name: 'haproxy.cfg', content: haproxy },
    { name: 'keepalived.lb01.conf', content: keepalived(150) },
    { name: 'keepalived.lb02.conf', content: keepalived(100) },
  );
  await expect(imports.summary).toHaveText(
    componentSummary({ 'load-balancer': 2, 'control-plane': 3, etcd: 3 }),
  );
  await expect(imports.root.getByText('haproxy.cfg:9').first()).toBeVisible();
  await expectAccessible(designer, 'a cluster out of its configs');
  await designer.openPanel('problems');
  await expect(designer.view).toContainText(reportedBy(rule, { weight: 2, gap: 50 }));
  await designer.page.getByRole('button', namedBy('app:fromFiles', { count: 3 })).click();
  await expect(imports.notes.first()).toBeVisible();

  await expect(canvas.shapes('load-balancer')).toHaveCount(2);
  const design = await designer.topology();
  expect(design.hosts.map(({ name }) => name)).toEqual(['lb01', 'lb02', 'm1', 'm2', 'm3']);
  expect(JSON.stringify(design)).not.toContain('s3cr3t');
});

test('more files join an import, and later ones show where the cluster differs', async ({
  designer,
}) => {
  const { canvas, changes, imports, page } = designer;
  const files = [
    { name: 'haproxy.cfg', content: haproxy },
    { name: 'keepalived.lb01.conf', content: keepalived(150) },
    { name: 'keepalived.lb02.conf', content: keepalived(100) },
  ];
  await designer.dropFiles(...files.slice(0, 1));
  const chooser = page.waitForEvent('filechooser');
  await imports.root.getByRole('button', namedBy('import:addFile')).click();
  await (await chooser).setFiles(files.slice(1).map(asChosenFile));
  await expect(canvas.shape('host', 'lb02')).toBeVisible();

  await designer.dropFiles(
    ...files.map(({ name, content }) => ({ name, content: content.replace('id 51', 'id 52') })),
  );
  await expect(changes.rows).toHaveText([/51.*52/]);
  await changes.decideAll('acceptAll.one');
  expect((await designer.topology()).endpoints).toMatchObject([{ virtualRouterId: 52 }]);
});

test('files that disagree are asked about, and each answer takes one click', async ({
  designer,
}) => {
  const { imports, page } = designer;
  const kubeadm = (domain: string): string => `apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
controlPlaneEndpoint: 10.0.0.100:8443
networking:
  dnsDomain: ${domain}
`;
  await designer.dropFiles(
    { name: 'haproxy.cfg', content: haproxy },
    { name: 'a.yaml', content: kubeadm('a.example') },
    { name: 'b.yaml', content: kubeadm('b.example') },
  );
  const heading = imports.root.getByRole('heading', namedBy('import:disagree'));
  const answer = (value: string) => imports.root.getByRole('button', { name: value });
  await expect(heading).toBeVisible();
  await expect(imports.root.getByRole('heading', namedBy('import:questions'))).toBeVisible();
  await expectAccessible(designer, 'files that disagree');

  await answer('8443').click();
  await expect(answer('8443')).toHaveCount(0);
  await page.keyboard.press('ControlOrMeta+z');
  await answer('8443').click();
  await answer('a.example').click();
  await expect(heading).toHaveCount(0);
  const { components, cluster } = await designer.topology();
  expect(components).toContainEqual(expect.objectContaining({ port: 8443 }));
  expect(cluster.dnsDomain).toBe('a.example');
});

test('a folder is chosen by keyboard, and says what its import left out', async ({ designer }) => {
  const { page, canvas, verdict } = designer;
  const folder = test.info().outputPath('prod');
  mkdirSync(folder, { recursive: true });
  writeFileSync(`${folder}/inventory`, '[masters]\nm1 ansible_host=10.0.0.11\n');
  writeFileSync(`${folder}/.old`, '[masters]\nm9 ansible_host=10.0.9.11\n');
  writeFileSync(`${folder}/notes.txt`, 'VIP: 10.0.0.10\n');
  const chooser = page.waitForEvent('filechooser');
  await page.getByRole('button', namedBy('canvas:empty.folder')).press('Enter');
  await (await chooser).setFiles(folder);
  await expect(canvas.shapes('control-plane')).toHaveCount(1);
  await verdict.root.getByRole('button', namedBy('verdict:incomplete.label')).click();
  await expect(page.getByRole('region', { name: /^Not confirmed: 1 item from/ })).toContainText(
    'Quorate did not use 10.0.0.10, which may be the address of a host or the VIP. notes.txt:1',
  );
});

test('the first page, the menu and an import that asks for collect.sh offer it', async ({
  designer,
}) => {
  const { page, verdict } = designer;
  const expectScript = async (click: () => Promise<void>): Promise<void> => {
    const [download] = await Promise.all([page.waitForEvent('download'), click()]);
    expect(download.suggestedFilename()).toBe('collect.sh');
  };
  await expectScript(() => page.getByRole('button', namedBy('canvas:empty.collect')).click());

  await designer.openFiles(
    { name: 'inventory', content: '[masters]\nm1 ansible_host=10.0.0.11\n' },
    {
      name: 'Vagrantfile',
      content:
        'Vagrant.configure("2") do |config|\n  config.vm.network "private_network", ip: "10.0.0.12"\nend\n',
    },
  );
  await verdict.root.getByRole('button', namedBy('verdict:incomplete.label')).click();
  await expectScript(() =>
    page.getByRole('button', namedBy('app:actions.download-collect-script')).click(),
  );
  await expectScript(() => designer.chooseFromMenu('download-collect-script'));
});
