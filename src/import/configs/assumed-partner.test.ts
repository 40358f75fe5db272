import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { renderMessage } from '../../design/model/message.ts';
import { haproxyFile, importFiles, keepalivedFile } from '../../testing/imported.ts';
import { sayVerdict } from '../../verdict/statement/say-verdict.ts';

const kubeadmFile = `apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
controlPlaneEndpoint: 10.0.0.100:6443
`;

it.each([
  ['nothing listens on port 6443 of lb-1', haproxyFile({ bind: '*:8443' })],
  ['lb-1 serves no client', `defaults\n  mode http\n${haproxyFile()}`],
])('blames no assumed load balancer: %s', async (reason, haproxy) => {
  const { topology } = await importFiles({
    'haproxy.cfg': haproxy,
    'keepalived.conf': keepalivedFile(),
    'kubeadm.yaml': kubeadmFile,
  });
  const { sentence } = sayVerdict(indexTopology(topology));
  expect(renderMessage(sentence, 'en')).toBe(`No request reaches a working API: ${reason}`);
});
