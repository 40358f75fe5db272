import { expect, it } from 'vitest';
import { buildBundle } from '../../../bundle/bundle.ts';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import { renderMessage } from '../../../design/model/message.ts';
import {
  chooseInstaller,
  distributionDesign,
} from '../../../testing/designs/distribution-designs.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { importFiles } from '../../../testing/imports/imported.ts';
import { fullVerdictText } from '../../../verdict/statement/statement.ts';
import { judge } from '../../../verdict/judge/judge.ts';

it.each([
  ['127.0.0.1', /^Survives the loss of any one host/],
  [
    '10.43.0.1',
    /^Not confirmed: 1 item from.* Fails if kube-apiserver on .* Survives the complete failure of any one host/,
  ],
])('judges an imported RKE2 whose kube-vip uses the API at %s', async (server, verdict) => {
  const files = buildBundle(distributionDesign({ installer: 'rke2' }), { language: 'en' })
    .files.filter(({ path }) => path.startsWith('hosts/'))
    .map(({ path, content }) => [path, content.replace('127.0.0.1', server)] as const);
  const { topology } = await importFiles(Object.fromEntries(files));
  expect(renderMessage(fullVerdictText(judge(indexTopology(topology))), 'en')).toMatch(verdict);
});

it.each([
  ['k3s', true, /^Survives the loss of any one host/],
  ['k3s', false, /^Fails if .* stops/],
  ['rke2', false, /^Fails if .* stops/],
  ['kubeadm', true, /^Survives the loss of any one host/],
  ['kubeadm', false, /^Fails if .* stops/],
] as const)(
  'judges %s with a DaemonSet that names its API server: %s',
  async (id, names, verdict) => {
    const k3s = distributionDesign({ installer: 'k3s' });
    const filesOf = (design: Topology) =>
      buildBundle(design, { language: 'en', download: 'configs' }).files.filter(({ path }) =>
        path.startsWith('hosts/'),
      );
    const { content: manifest } = filesOf(k3s).find(({ path }) => path.endsWith('kube-vip.yaml'))!;
    const others = filesOf(chooseInstaller(id, k3s)).filter(
      ({ path }) => !path.includes('kube-vip'),
    );
    const { topology } = await importFiles({
      ...Object.fromEntries(others.map(({ path, content }) => [path, content])),
      'kube-vip.yaml': names ? manifest : manifest.replaceAll('KUBERNETES_SERVICE_', 'UNUSED_'),
    });
    expect(renderMessage(judge(indexTopology(topology)).sentence, 'en')).toMatch(verdict);
  },
);
