import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { applyCommand } from '../../../design/commands/apply.ts';
import type { Command } from '../../../design/commands/command.ts';
import { planAddSimilarHost } from '../../../design/commands/layers/count-layer.ts';
import { possibleOffers } from '../../../design/commands/offers/offer.ts';
import { copySelectedElements } from '../../../design/commands/parts/copy-part.ts';
import { planDuplicate, planPaste } from '../../../design/commands/parts/plan-paste.ts';
import { indexTopology, type TopologyIndex } from '../../../design/graph/topology-index.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { familiesWithFixes } from '../../../advice/diagnostic-fixes.ts';
import { runDiagnostics } from '../../../verdict/diagnostics/run.ts';
import { paletteItems } from '../../store/place-item.ts';
import { planPaletteDrop } from '../../store/plan-palette-drop.ts';
import { isPlaceholderIn } from '../../../testing/designs/placeholders.ts';

/**
 * Designs without placeholder addresses. One VIP has the address of a host, so that a fix changes it.
 */
const designs = fc
  .record({
    zones: fc.constantFrom(0, 3),
    balancers: fc.constantFrom(0, 1, 2),
    vip: fc.constantFrom(undefined, '', '10.0.0.100', '10.0.0.11'),
    hasSubnet: fc.boolean(),
  })
  .map(({ zones, balancers, vip, hasSubnet }) => {
    const builder = topology()
      .zones(zones)
      .stacked(3)
      .loadBalancers(balancers)
      .cluster({ endpoint: '' });
    if (vip !== undefined) builder.vip(vip);
    return (hasSubnet ? builder.oneSegment() : builder).build();
  });

function addressesIn({ hosts, endpoints }: Topology): string[] {
  const own = endpoints.map((each) => ('address' in each ? String(each.address) : ''));
  return [...hosts.flatMap(({ addresses }) => addresses), ...own].filter((each) => each !== '');
}

type Edits = readonly (readonly Command[])[];
const asSingleEdits = (commands: readonly (Command | undefined)[]): Edits =>
  commands.flatMap((one) => (one ? [[one]] : []));

const ways: Readonly<Record<string, (index: TopologyIndex) => Edits>> = {
  drop: (index) =>
    asSingleEdits(paletteItems.map((item) => planPaletteDrop(index, item, {}, () => true).command)),
  duplicate: (index) =>
    asSingleEdits([...index.elements.keys()].map((id) => planDuplicate(index, [id]))),
  paste: (index) => {
    const parts = [[...index.hosts.keys()], [...index.elements.keys()]].map((ids) =>
      copySelectedElements(index, ids),
    );
    return asSingleEdits(parts.map((part) => planPaste(index, part, {})));
  },
  grow: (index) =>
    asSingleEdits(
      index.topology.components.map((component) => planAddSimilarHost(index, component)),
    ),
  fix: (index) => runDiagnostics(index).flatMap(({ fix }) => (fix ? [fix.commands] : [])),
  offer: (index) =>
    familiesWithFixes
      .flatMap((family) => [...possibleOffers(index, family(index))])
      .map(({ commands }) => commands),
};

it('marks each address that an edit makes up', async () => {
  let marked = 0;
  const steps = fc.array(fc.tuple(fc.constantFrom(...Object.keys(ways)), fc.nat()), {
    minLength: 1,
    maxLength: 4,
  });
  await fc.assert(
    fc.property(designs, steps, (start, chosen) => {
      const real = new Set(addressesIn(start));
      let design = start;
      for (const [way, n] of chosen) {
        const results = (ways[way]?.(indexTopology(design)) ?? []).flatMap((commands) => {
          const result = applyCommand(design, {
            type: 'batch',
            label: { text: { en: way } },
            commands,
          });
          return result.ok ? [result.topology] : [];
        });
        const before = design;
        for (const after of results) {
          const unmarked = addressesIn(after).filter((address) => !isPlaceholderIn(after, address));
          const stated = addressesIn(before).filter(
            (address) => real.has(address) && !isPlaceholderIn(before, address),
          );
          expect({
            way,
            unmarked: unmarked.filter((address) => !stated.includes(address)),
          }).toEqual({ way, unmarked: [] });
          marked += addressesIn(after).length - unmarked.length;
        }
        design = results[n % results.length] ?? design;
      }
    }),
    { numRuns: 30 },
  );
  expect(marked).toBeGreaterThan(100);
});
