import { expect, it } from 'vitest';
import { kubeadmStaticPodCommands } from '../../design/site/kubeadm-flags.ts';
import {
  allMembersDesign,
  etcdUseOfMasters,
  ownMembersDesign,
} from '../../testing/designs/witness-designs.ts';
import { hostFilesOf, importedDesign } from '../../testing/imports/host-files.ts';

const exported = hostFilesOf(ownMembersDesign());

const manifests = ownMembersDesign()
  .hosts.filter(({ name }) => name.startsWith('master-'))
  .map(({ name, addresses: [address] }) => {
    const etcd = { external: { endpoints: ['https://127.0.0.1:2379'] } };
    const [command] = kubeadmStaticPodCommands(
      { clusterName: 'kubernetes', apiServer: {}, controllerManager: {}, scheduler: {}, etcd },
      { name, address, port: 6443 },
    );
    const text = [
      'apiVersion: v1',
      'kind: Pod',
      'metadata:\n  name: kube-apiserver',
      'spec:\n  containers:\n  - name: kube-apiserver\n    command:',
      ...command!.map((word) => `    - ${word}`),
    ].join('\n');
    return { file: `hosts/${name}/etc/kubernetes/manifests/kube-apiserver.yaml`, text };
  });

it.each([
  ['the exported files', exported, 'own'],
  ['the files of running hosts', [...exported, ...manifests], 'own'],
  ['files that list all members', hostFilesOf(allMembersDesign()), 'all'],
])('reads which members the masters use from %s', async (_, files, use) => {
  const design = (await importedDesign(files))!;
  expect(etcdUseOfMasters(design)).toEqual([use, use, use, use]);
  expect(design.etcdClusters[0]?.members).toHaveLength(5);
  expect(design.checks.leftOut?.filter(({ kind }) => kind === 'etcd') ?? []).toEqual([]);
});
