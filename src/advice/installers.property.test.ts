import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { applyCommand } from '../design/commands/apply.ts';
import type { Command } from '../design/commands/command.ts';
import { possibleOffers } from '../design/commands/offers/offer.ts';
import { configuredProxies } from '../design/graph/node-proxy.ts';
import { indexTopology, type TopologyIndex } from '../design/graph/topology-index.ts';
import { installers } from '../design/model/control-plane/installer.ts';
import { verbatim } from '../design/model/message.ts';
import { nodeProxyAsBalancer } from '../design/model/load-balancing/node-proxy.ts';
import type { Topology } from '../design/model/topology.ts';
import { listedUnknownFacts } from '../design/model/provenance/unknown-facts.ts';
import {
  arbitraryInstaller,
  arbitraryLikelyDesign,
  designWithInstaller,
  withTcpChecks,
  withImportedVariants,
} from '../testing/generators/arbitrary-installer.ts';
import { arbitraryTopology } from '../testing/generators/arbitrary-topology.ts';
import { diagnosticTextsOf } from '../verdict/diagnostics/render.ts';
import { runDiagnostics } from '../verdict/diagnostics/run.ts';
import { questionOf } from '../verdict/unknown/questions.ts';
import { familiesWithFixes } from './diagnostic-fixes.ts';
import { bestRepair } from './advise.ts';

/**
 * Designs with working health checks, for installers whose API servers reject anonymous `/readyz`
 * requests. Some are incomplete, as imports can be.
 */
const designs = fc
  .tuple(
    arbitraryInstaller.filter((id) => installers[id].answersReadyz !== true),
    withImportedVariants(arbitraryLikelyDesign),
    fc.subarray(['load-balancers', 'masters', 'zones']),
  )
  .map(([installer, design, facts]): Topology => {
    const checks = { ...design.checks, unknown: facts.map((fact) => ({ fact })) };
    return designWithInstaller(installer, withTcpChecks({ ...design, checks }));
  });

const hasReadyzCheck = (index: TopologyIndex): boolean =>
  [...index.loadBalancers, ...configuredProxies(index).map(nodeProxyAsBalancer)].some(
    ({ software, healthCheck }) => software !== 'nginx' && healthCheck === 'readyz',
  );

/** Every edit that Quorate proposes: offers, fixes, answers and the main button. */
function proposedEdits(index: TopologyIndex): readonly (readonly [string, readonly Command[]])[] {
  const offers = familiesWithFixes.flatMap((family) => [...family(index)]);
  const diagnostics = runDiagnostics(index);
  return [
    ...[...possibleOffers(index, offers, () => true)].map(
      ({ id, commands }) => [id, commands] as const,
    ),
    ...diagnostics.map(({ rule, fix }) => [rule, fix?.commands ?? []] as const),
    ...listedUnknownFacts(index.topology).flatMap((unknown) =>
      (questionOf(index, unknown)?.answers ?? []).map(
        ({ commands }) => [unknown.fact, commands] as const,
      ),
    ),
    ['the main button', bestRepair(index)?.commands ?? []],
  ];
}

it('proposes nothing that takes a master out of the pool', async () => {
  let tried = 0;
  await fc.assert(
    fc.property(designs, (design) => {
      const label = verbatim('');
      for (const [id, commands] of proposedEdits(indexTopology(design))) {
        const result = applyCommand(design, { type: 'batch', label, commands });
        tried += commands.length > 0 ? 1 : 0;
        expect([id, result.ok && hasReadyzCheck(indexTopology(result.topology))]).toEqual([
          id,
          false,
        ]);
      }
    }),
  );
  expect(tried).toBeGreaterThan(100);
});

it('blames kubeadm for no problem of a cluster without it', async () => {
  await fc.assert(
    fc.property(
      arbitraryInstaller,
      fc.oneof(arbitraryTopology(), arbitraryLikelyDesign),
      (installer, design) => {
        fc.pre(!installers[installer].usesKubeadm);
        const index = indexTopology(designWithInstaller(installer, design));
        const blamed = runDiagnostics(index)
          .map((found) => `${found.rule}: ${diagnosticTextsOf(found).message.text.en}`)
          .filter((text) => /kubeadm(?! certificate key)/.test(text));
        expect(blamed).toEqual([]);
      },
    ),
  );
});
