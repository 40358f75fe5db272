import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { hasUndrawnProxies } from '../../picture/words.ts';
import { countCases } from '../../testing/generators/count-cases.ts';
import {
  arbitraryDistributionShape,
  distributionDesign,
} from '../../testing/designs/distribution-designs.ts';
import { buildBundle } from '../bundle.ts';
import { blockerOf } from '../../verdict/judge/judge.ts';

it('asks for the ports of k0s at the endpoint only if its nodes get no proxy', async () => {
  const reached = countCases(4);
  await fc.assert(
    fc.property(arbitraryDistributionShape('k0s'), fc.boolean(), (shape, hasOtherPort) => {
      const design = distributionDesign(shape);
      for (const each of [...design.components, ...design.endpoints]) {
        if (hasOtherPort && (each.kind === 'external-lb' || each.kind === 'load-balancer'))
          each.port = 443;
      }
      if (hasOtherPort && (shape.front === 'outside' || shape.front === 'pair')) reached(design);
      const { files } = buildBundle(design, { language: 'en' });
      const file = (end: string) => files.find(({ path }) => path.endsWith(end))?.content ?? '';
      const hasProxy = file('k0sctl.yaml').includes('EnvoyProxy');
      expect(file('README.md').includes('its own proxy (Envoy)')).toBe(hasProxy);
      expect(hasUndrawnProxies(indexTopology(design))).toBe(hasProxy && shape.front !== 'proxy');
      expect(file('network-team.md').includes('tcp/8132')).toBe(
        !hasProxy && shape.front === 'outside',
      );
      const lists = file('firewall.csv').match(/(?<=,)[^,]*(?=,9443,)/g) ?? [];
      const targets = new Set(lists.flatMap((list) => list.split(' ')));
      const addressesPerHost = design.hosts[0]!.addresses.length;
      expect(targets.size === shape.masters! * addressesPerHost).toBe(hasProxy);
    }),
    { numRuns: 40 },
  );
});

it.each(['k3s', 'rke2'] as const)(
  'refuses %s if a node-ip lacks a family of the pods',
  async (installer) => {
    const reached = countCases(5);
    await fc.assert(
      fc.property(arbitraryDistributionShape(installer), fc.nat(9), (shape, at) => {
        const design = distributionDesign({ ...shape, setting: 'dual stack' });
        design.hosts[at]?.addresses.splice(1);
        const { files } = buildBundle(design, { language: 'en' });
        const lacksOne = files.some(({ content }) => /^node-ip: [\d.]+$/m.test(content));
        if (lacksOne) reached(design);
        expect(blockerOf(indexTopology(design))?.rule).toBe(
          lacksOne ? 'network/family-mismatch' : undefined,
        );
      }),
      { numRuns: 20 },
    );
  },
);
