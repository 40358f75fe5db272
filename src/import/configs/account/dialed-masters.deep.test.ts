import { expect, it } from 'vitest';
import { haproxyFile, importFiles, keepalivedFile } from '../../../testing/imports/imported.ts';
import { printedVerdict } from '../../../testing/verdict/printed-verdict.ts';
import { inEnglish } from '../../../testing/verdict/tell-scenario.ts';
import { describeClientCaveat } from '../../../verdict/statement/say-failure.ts';
import { indexTopology } from '../../../design/graph/topology-index.ts';

const cluster = {
  'lb1/haproxy.cfg': haproxyFile(),
  'lb2/haproxy.cfg': haproxyFile(),
  'lb1/keepalived.conf': keepalivedFile(),
  'lb2/keepalived.conf': keepalivedFile({ priority: '90' }),
};
const kubeconfig = (host = '10.0.0.12') =>
  `kind: Config\nclusters:\n- name: cilium-lab\n  cluster:\n    server: https://me:hunter2@${host}:6443\nusers:\n- user: {token: hunter2}\n`;
const configMap = (name: string, host?: string) =>
  `kind: ConfigMap\nmetadata: {name: ${name}}\ndata:\n  kubeconfig.conf: |\n${kubeconfig(host).replace(/^(?=.)/gm, '    ')}`;
const daemonSet = (name: string) =>
  `kind: DaemonSet\nmetadata:\n  name: ${name}\nspec:\n  env:\n  - name: KUBERNETES_SERVICE_HOST\n    value: "10.0.0.12"\n`;

it.each([
  ['values.yaml', 1, 'k8sServiceHost: 10.0.0.12'],
  ['proxy.yaml', 9, configMap('kube-proxy')],
  ['m2/cni.yaml', 7, daemonSet('cilium')],
  ['m1/etc/kubernetes/kube-proxy.kubeconfig', 5, kubeconfig()],
  [
    'calico.yaml',
    3,
    'kind: ConfigMap\nmetadata: {name: kubernetes-services-endpoint}\ndata: {KUBERNETES_SERVICE_HOST: 10.0.0.12}',
  ],
])('reports the master in %s, and stores only its address', async (file, line, text) => {
  const { topology, notes } = await importFiles({ ...cluster, [file]: text });
  expect(topology.hosts.find(({ name }) => name === 'm2')?.faults).toEqual([
    { kind: 'dialed-by-nodes', place: `${file}:${line}`, about: '10.0.0.12' },
  ]);
  expect(printedVerdict(topology)).toContain('Problems in imported files');
  expect(inEnglish(describeClientCaveat(indexTopology(topology))!)).toContain('needs m2');
  expect(JSON.stringify([topology, notes])).not.toContain('hunter2');
});

it('gives the kubeconfig of a person only a note', async () => {
  const { topology, notes } = await importFiles({ ...cluster, kubeconfig: kubeconfig() });
  expect(topology).toEqual((await importFiles(cluster)).topology);
  expect(notes).toContain(
    'kubeconfig:5: this kubeconfig reaches the API only through the master “m2” (10.0.0.12).',
  );
});

it.each([
  ['proxy.yaml', configMap('kube-proxy', '10.0.0.100')],
  ['all.yaml', `${configMap('kube-proxy', '10.0.0.100')}---\n${configMap('ci-access')}`],
  ['monitor.yaml', daemonSet('monitor')],
  ['values.yaml', '# k8sServiceHost: 10.0.0.12'],
  ['examples/cni.yaml', daemonSet('cilium')],
  ['scheduler.conf', kubeconfig()],
  ['controller-manager.conf', kubeconfig()],
  ['m2/etc/kubernetes/kube-proxy.kubeconfig', kubeconfig()],
  ['m1/etc/rancher/rke2/config.yaml', 'server: https://10.0.0.12:9345\ncni: cilium'],
])('raises nothing for %s', async (file, text) => {
  const { alarms, notes } = await importFiles({ ...cluster, [file]: text });
  expect(alarms).not.toContain('dialed-by-nodes');
  expect(notes).not.toContain('only through');
});
