import { describe, expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { renderMessage } from '../../design/model/message.ts';
import { haproxyFile, importFiles, keepalivedFile } from '../../testing/imports/imported.ts';
import { judge } from '../../verdict/judge/judge.ts';

const kubeadmFile = `apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
controlPlaneEndpoint: 10.0.0.100:6443
`;

it.each([
  ['nothing is listening on port 6443 on lb-1', haproxyFile({ bind: '*:8443' })],
  ['lb-1 does not serve any clients', `defaults\n  mode http\n${haproxyFile()}`],
])('blames no assumed load balancer: %s', async (reason, haproxy) => {
  const { topology } = await importFiles({
    'haproxy.cfg': haproxy,
    'keepalived.conf': keepalivedFile(),
    'kubeadm.yaml': kubeadmFile,
  });
  const { sentence } = judge(indexTopology(topology));
  expect(renderMessage(sentence, 'en')).toBe(`The API is unavailable: ${reason}`);
});

const nginxFile = (listen: string): string => `stream {
  upstream masters { server 10.0.0.11:6443; server 10.0.0.12:6443; server 10.0.0.13:6443; }
  server { listen ${listen}; proxy_pass masters; }
}
`;
const programs = [
  ['haproxy', 'haproxy.cfg', (bind: string) => haproxyFile({ bind })],
  ['nginx', 'nginx.conf', nginxFile],
] as const;

describe.each(programs)('%s on a host that can hold the VIP', (program, file, config) => {
  const importPair = (...binds: string[]) =>
    importFiles({
      'kubeadm.yaml': kubeadmFile,
      ...Object.fromEntries(
        binds.flatMap((bind, at) => [
          [`lb-${at + 1}/etc/${program}/${file}`, config(bind)],
          [
            `lb-${at + 1}/etc/keepalived/keepalived.conf`,
            keepalivedFile({ priority: String(110 - at), script: `"pidof ${program}"` }),
          ],
        ]),
      ),
    });

  it.each([
    ['127.0.0.1:6443', '127.0.0.1:6443', 'down'],
    ['[::1]:6443', '*:6443', 'down'],
    ['*:6443', 'localhost:6443', 'fails'],
  ])('is its load balancer with %s and %s', async (first, second, state) => {
    const { topology, workers, alarms } = await importPair(first, second);
    expect(workers).toEqual([]);
    expect(alarms).toContain('not-on-vip');
    expect(judge(indexTopology(topology)).state).toBe(state);
  });

  it('is a node’s proxy at another port than that of the clients', async () => {
    const { endpoints } = await importPair('127.0.0.1:7443', '127.0.0.1:7443');
    expect(endpoints).toContain('node-proxy');
  });
});
