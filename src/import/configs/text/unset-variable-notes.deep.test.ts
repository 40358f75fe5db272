import { expect, it } from 'vitest';
import { haproxyFile, importFiles, keepalivedFile } from '../../../testing/imports/imported.ts';

it.each([
  ['haproxy.cfg', 'global\n maxconn "${X-3000}"\n' + haproxyFile()],
  ['haproxy.cfg', 'defaults\n timeout client ${X}\n' + haproxyFile()],
  ['haproxy.cfg', 'defaults\n mode "$X"\n' + haproxyFile()],
  ['haproxy.cfg', haproxyFile({ bind: '"*:${X}"' })],
  ['haproxy.cfg', haproxyFile({ options: 'check fall "$X"' })],
  ['keepalived.conf', keepalivedFile({ priority: '"${X}"' })],
  [
    'etcd.env',
    'ETCD_NAME=a\nETCD_INITIAL_CLUSTER=a=https://10.0.0.11:2380\nETCD_HEARTBEAT_INTERVAL="${X}"\n',
  ],
  [
    'init.yaml',
    'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\nkubernetesVersion: "${X}"\n',
  ],
])('lists a variable in a value that is read from %s (%#)', async (file, text) => {
  const { leftOut } = await importFiles({ 'haproxy.cfg': haproxyFile(), [file]: text });
  expect(leftOut).toContain('variable X');
});

it('ignores a variable in a comment, or in a value that is not read', async () => {
  const text = 'global\n log "${LOG}:514" local0\n # maxconn "$X"\n' + haproxyFile();
  expect((await importFiles({ 'haproxy.cfg': text })).leftOut).toEqual([]);
});
