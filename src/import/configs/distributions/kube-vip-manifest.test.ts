import { expect, it } from 'vitest';
import { buildBundle } from '../../../bundle/bundle.ts';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import { renderMessage } from '../../../design/model/message.ts';
import { distributionDesign } from '../../../testing/distribution-designs.ts';
import { importFiles } from '../../../testing/imported.ts';
import { fullVerdictText } from '../../../verdict/statement/statement.ts';
import { judge } from '../../../verdict/judge/judge.ts';

it.each([
  ['127.0.0.1', /^Survives any one host/],
  ['10.43.0.1', /^Fails if kube-apiserver on .* Survives any one host that fails completely/],
])('judges an imported RKE2 whose kube-vip uses the API at %s', async (server, verdict) => {
  const files = buildBundle(distributionDesign({ installer: 'rke2' }), { language: 'en' })
    .files.filter(({ path }) => path.startsWith('hosts/'))
    .map(({ path, content }) => [path, content.replace('127.0.0.1', server)] as const);
  const { topology } = await importFiles(Object.fromEntries(files));
  expect(renderMessage(fullVerdictText(judge(indexTopology(topology))), 'en')).toMatch(verdict);
});
