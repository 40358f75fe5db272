import fc from 'fast-check';
import { expect, it } from 'vitest';
import { applyCommand } from '../../design/commands/apply.ts';
import { possibleOffers } from '../../design/commands/offers/offer.ts';
import { configuredProxies } from '../../design/graph/node-proxy.ts';
import { indexTopology, type TopologyIndex } from '../../design/graph/topology-index.ts';
import { answersReadyz, installers } from '../../design/model/installer.ts';
import { asLoadBalancer } from '../../design/model/node-proxy.ts';
import {
  arbitraryInstaller,
  arbitraryLikelyDesign,
  installedBy,
  withTcpChecks,
} from '../../testing/arbitrary-installer.ts';
import { arbitraryTopology } from '../../testing/arbitrary-topology.ts';
import { textsOf } from '../diagnostics/render.ts';
import { runDiagnostics } from '../diagnostics/run.ts';
import { familiesWithFixes } from './problem-fixes.ts';

const designs = fc
  .tuple(arbitraryInstaller, arbitraryLikelyDesign)
  .map(([installer, design]) => installedBy(installer, withTcpChecks(design)));

const asksReadyz = (index: TopologyIndex): boolean =>
  [...index.loadBalancers, ...configuredProxies(index).map(asLoadBalancer)].some(
    ({ software, healthCheck }) => software === 'haproxy' && healthCheck === 'readyz',
  );

it('offers no change and no fix that takes a master out of the pool', () => {
  let tried = 0;
  fc.assert(
    fc.property(designs, (design) => {
      fc.pre(answersReadyz(design.cluster) !== true);
      const index = indexTopology(design);
      const offers = familiesWithFixes.flatMap((family) => [...family(index)]);
      for (const { id, label, commands } of possibleOffers(index, offers, () => true)) {
        const result = applyCommand(design, { type: 'batch', label, commands });
        tried += 1;
        expect([id, result.ok && asksReadyz(indexTopology(result.topology))]).toEqual([id, false]);
      }
    }),
    { numRuns: 40 },
  );
  expect(tried).toBeGreaterThan(100);
});

it('blames kubeadm for no problem of a cluster without it', () => {
  fc.assert(
    fc.property(
      arbitraryInstaller,
      fc.oneof(arbitraryTopology(), arbitraryLikelyDesign),
      (installer, design) => {
        fc.pre(!installers[installer].usesKubeadm);
        const index = indexTopology(installedBy(installer, design));
        const blamed = runDiagnostics(index)
          .map((found) => `${found.rule}: ${textsOf(found).message.text.en}`)
          .filter((text) => /kubeadm(?! certificate key)/.test(text));
        expect(blamed).toEqual([]);
      },
    ),
  );
});
