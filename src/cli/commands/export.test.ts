import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { runCli, workInEmptyFolder } from '../testing/run-here.ts';

workInEmptyFolder();

it('names the exported folders of removed hosts, and keeps them', async () => {
  expect((await runCli('export stacked-3-zones -o out')).err).not.toContain('earlier export');
  mkdirSync('out/hosts/mine');
  writeFileSync('out/hosts/mine/install.sh', 'echo mine\n');
  const { status, err } = await runCli('export lb-on-masters -o out');
  expect(status).toBe(0);
  expect(err).toMatch(/earlier export.*hosts\/lb-1, hosts\/lb-2/);
  expect(err).not.toMatch(/hosts\/(?:mine|master-1)/);
  expect(existsSync('out/hosts/lb-1/install.sh')).toBe(true);
});

it('names the script that would still install with kubeadm', async () => {
  await runCli('export single-master -o both');
  await runCli('new --template single-master --set cluster.installer=k3s -o k3s.json');
  expect((await runCli('export k3s.json -o both')).err).toMatch(/earlier export.*setup\.sh/);
});

it('names the installer that an export of the config files leaves behind', async () => {
  await runCli('export single-master -o mixed');
  const { err } = await runCli('export single-master -o mixed --config-files');
  expect(err).toMatch(/earlier export.*setup\.sh.*runner.*tools\/packages\.sh.*pki\/out/);
  expect(err).toContain('hosts/master-1/etc/kubernetes/kubeadm/init.sh');
});

it.each([
  [
    'kubeadm',
    ['setup.sh'],
    ['tools/kubespray', 'tools/kubekey', 'tools/kubeasz', 'tools/README.md'],
  ],
  ['kubespray', ['tools/kubespray', 'hosts/lb-1'], ['setup.sh', 'tools/kubekey', 'hosts/master-1']],
  ['k3s', ['hosts/master-1'], []],
])('writes only the files for %s with --no-extras', async (installer, needed, others) => {
  await runCli(
    `new --template stacked-3-zones --set cluster.installer=${installer} -o for-${installer}.json`,
  );
  const all = [...needed, ...others, 'tools/collect.sh'];
  const written = async (folder: string, flag = ''): Promise<string[]> => {
    await runCli(`export for-${installer}.json -o ${folder}${flag}`);
    return all.filter((path) => existsSync(`${folder}/${path}`));
  };
  expect(await written(`all-${installer}`)).toEqual(all);
  expect(await written(`only-${installer}`, ' --no-extras')).toEqual(needed);
});

it('writes the configs without the installer with --config-files, also over an older export', async () => {
  await runCli('export stacked-3-zones -o configs --config-files');
  await runCli('new --template stacked-3-zones --set cluster.clusterName=next -o next.json');
  expect((await runCli('export next.json -o configs --config-files')).status).toBe(0);
  const wanted = ['inventory.yaml', 'hosts/lb-1/etc/keepalived/chk_lb.sh', 'tools/spread-dns.sh'];
  const others = ['setup.sh', 'on', 'hosts/lb-1/install.sh', 'tools/collect.sh'];
  expect([...wanted, ...others].filter((path) => existsSync(`configs/${path}`))).toEqual(wanted);
});
