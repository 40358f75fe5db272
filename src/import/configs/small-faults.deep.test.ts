import { expect, it } from 'vitest';
import { importFiles, keepalivedFile } from '../../testing/imports/imported.ts';

/** The notes of an import, or its refusal. */
const notesOrError = (text: string): Promise<string> =>
  importFiles({ file: text }).then(({ notes }) => notes, String);

const keepalivedWithPassword = (type: string, word: string): string =>
  keepalivedFile({ more: `authentication {\n auth_type ${type}\n auth_pass ${word}\n}` });
const kubeadmConfig = (endpoint: string, more = ''): string => `apiVersion: kubeadm.k8s.io/v1beta3
kind: ClusterConfiguration
controlPlaneEndpoint: ${endpoint}
networking:
  podSubnet: 10.244.0.0/24
${more}`;
const mask = 'controllerManager:\n  extraArgs:\n    node-cidr-mask-size: "27"\n';
const etcdEnvFile = (v2: boolean): string => `ETCD_NAME=a
ETCD_INITIAL_CLUSTER=a=https://10.0.0.1:2380
ETCD_ENABLE_V2=${v2}
`;

it.each([
  [
    'first 8',
    keepalivedWithPassword('PASS;', 'much-too-long'),
    keepalivedWithPassword('PASS;', 'short'),
  ],
  ['non-ASCII', keepalivedWithPassword('PASS', 'grün'), keepalivedWithPassword('PASS', 'green')],
  ['only one node', kubeadmConfig('${vip}:6443'), kubeadmConfig('${vip}:6443', mask)],
  ['only one node', kubeadmConfig('api:6443'), kubeadmConfig('api:6443', mask)],
  ['no longer supports enable-v2', etcdEnvFile(true), etcdEnvFile(false)],
])('says “%s” only about the file with that fault', async (words, wrong, right) => {
  expect(await notesOrError(wrong)).toContain(words);
  expect(await notesOrError(right)).not.toContain(words);
});
