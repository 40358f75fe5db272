import { expect, it } from 'vitest';
import { buildBundle } from '../../bundle/bundle.ts';
import { isEmptyDiff } from '../../design/diff/diff-topologies.ts';
import { renderMessage } from '../../design/model/message.ts';
import { distributionDesign } from '../../testing/designs/distribution-designs.ts';
import { importedDesign } from '../../testing/imports/host-files.ts';
import { rancherServers } from '../../testing/imports/rancher-servers.ts';
import { compareRunning } from '../open/compare-running.ts';

async function compareEdited(
  installer: 'k3s' | 'talos' | 'k0s',
  edit: (file: string, text: string) => string | undefined,
  front: 'masters' | 'pair' = 'masters',
) {
  const design = distributionDesign({ installer, front });
  const files = buildBundle(design, { language: 'en' }).files.flatMap(({ path: file, content }) => {
    const text = /^hosts\/.*\/(?:etc|var)\/|\.yaml$/.test(file) ? edit(file, content) : undefined;
    return text === undefined || !/^(?:hosts|tools)\//.test(file) || file.includes('first-start')
      ? []
      : { file, text };
  });
  const result = await compareRunning(design, files);
  const said = result.ok
    ? [
        ...[...result.differences, ...result.notCompared].map(({ message }) => message),
        ...result.notes,
      ]
    : [result.message];
  return { result, text: said.map((each) => renderMessage(each, 'en')).join('\n') };
}

it('needs one manifest of kube-vip, and recommends no script that the nodes lack', async () => {
  const { result, text } = await compareEdited('k3s', (file, content) =>
    /master-[23].*kube-vip/.test(file) ? undefined : content,
  );
  expect(result).toMatchObject({ differences: [], notCompared: [] });
  expect(text).not.toMatch(/install\.sh|kubeadm/);
});

it('reports a changed VIP on its hosts, and as no other change', async () => {
  const { result, text } = await compareEdited('k3s', (_, content) =>
    content.replaceAll('10.0.0.100', '10.0.0.99'),
  );
  expect(text).toContain('kube-vip on master-1: Address is 10.0.0.99. The design has 10.0.0.100.');
  expect(result.ok && isEmptyDiff(result.diff)).toBe(true);
});

it.each([
  ['talos', 'masters'],
  ['talos', 'pair'],
  ['k0s', 'masters'],
] as const)('says that it cannot compare the nodes of %s (%s)', async (installer, front) => {
  const { text } = await compareEdited(installer, (_, content) => content, front);
  expect(text).toContain('configs with a design. Import them into a new file');
  expect(text).not.toContain('collect.sh');
});

const ownFiles = (files: Record<string, string>) =>
  Object.entries(files).map(([file, text]) => ({ file, text }));

it('takes no master for tainted because a table of nodes shows no taints', async () => {
  const rows = [1, 2, 3].map(
    (n) => `cp-${n}   Ready    control-plane,etcd,master   9d    v1.33.4+k3s1   10.0.0.1${n}`,
  );
  const head = 'NAME   STATUS   ROLES                       AGE   VERSION        INTERNAL-IP';
  const files = ownFiles({ ...rancherServers('k3s'), 'nodes.txt': [head, ...rows, ''].join('\n') });
  const design = (await importedDesign(files))!;
  expect(await compareRunning(design, files)).toMatchObject({ differences: [] });
});

it('names a config that it cannot read, and compares no part of that host’s keys', async () => {
  const sound = rancherServers('k3s', '', 'etcd-snapshot-retention: 20');
  const design = (await importedDesign(ownFiles(sound)))!;
  const path = 'cp-2/etc/rancher/k3s/config.yaml';
  const result = await compareRunning(
    design,
    ownFiles({ ...sound, [path]: `${sound[path]}a: [x` }),
  );
  expect(result).toMatchObject({ differences: [] });
  const said = result.ok
    ? result.notCompared.map(({ message }) => renderMessage(message, 'en'))
    : [];
  expect(said.join()).toContain(`${path}: `);
});

it('names a file that the server ignores, and does not compare it', async () => {
  const sound = rancherServers('k3s', 'cluster-cidr: 10.50.0.0/16');
  const design = (await importedDesign(ownFiles(sound)))!;
  const path = 'cp-2/etc/rancher/k3s/config.yaml.d/net.yaml.bak';
  const result = await compareRunning(
    design,
    ownFiles({ ...sound, [path]: 'cluster-cidr: 10.60.0.0/16\n' }),
  );
  expect(result).toMatchObject({ differences: [] });
  expect(result.ok && result.notes.map((each) => renderMessage(each, 'en')).join()).toContain(path);
});
