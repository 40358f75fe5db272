import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { renderMessage } from '../../design/model/message.ts';
import { arbitraryLikelyDesign } from '../../testing/generators/arbitrary-installer.ts';
import { countCases } from '../../testing/generators/count-cases.ts';
import {
  arbitraryDistributionShape,
  chooseInstaller,
  distributionDesign,
} from '../../testing/designs/distribution-designs.ts';
import { diagnosticTextsOf } from '../../verdict/diagnostics/render.ts';
import { runDiagnostics } from '../../verdict/diagnostics/run.ts';
import { buildBundle, exporterFailed } from '../bundle.ts';

const ofOneHost =
  /^(?:server|cluster-init|node-.*|flannel-iface|disable-(?:etcd|apiserver|controller-manager|scheduler))$/;

it.each(['k3s', 'rke2'] as const)(
  'founds one cluster of %s, whose servers agree',
  async (installer) => {
    const designs = fc.oneof(
      arbitraryDistributionShape(installer).map(distributionDesign),
      arbitraryLikelyDesign.map((design) => chooseInstaller(installer, design)),
    );
    await fc.assert(
      fc.property(designs, (design) => {
        const servers = buildBundle(design, { language: 'en' })
          .files.filter(({ path }) => /\/(?:config|first-start)\.yaml$/.test(path))
          .map(({ content }) => parse(content) as Record<string, unknown>)
          .filter((keys) => 'agent-token-file' in keys);
        fc.pre(servers.length > 0);
        const founders = servers.filter((keys) => !('server' in keys) || 'cluster-init' in keys);
        expect(founders.map((keys) => [keys['cluster-init'], keys['disable-etcd']])).toEqual([
          [installer === 'k3s' || undefined, undefined],
        ]);
        const shared = servers.map((keys) =>
          JSON.stringify(Object.entries(keys).filter(([key]) => !ofOneHost.test(key))),
        );
        expect(new Set(shared).size).toBe(1);
      }),
      { numRuns: 20 },
    );
  },
);

it('names kubeadm in no problem, and writes the files of any design without an exception', async () => {
  const reached = countCases(30);
  await fc.assert(
    fc.property(
      fc.constantFrom('k3s', 'rke2', 'talos', 'k0s'),
      arbitraryLikelyDesign,
      (installer, given) => {
        const design = chooseInstaller(installer, given);
        const said = runDiagnostics(indexTopology(design)).map((each) =>
          renderMessage(diagnosticTextsOf(each).message, 'en'),
        );
        if (said.length > 0) reached(given);
        expect(said.filter((text) => /\bkubeadm (?!certificate)/.test(text))).toEqual([]);
        const { notes } = buildBundle(design, { language: 'en' });
        expect(notes.filter(({ message }) => message.text === exporterFailed)).toEqual([]);
      },
    ),
    { numRuns: 40 },
  );
});
