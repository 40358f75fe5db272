import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { indexTopology } from '../../../../design/graph/topology-index.ts';
import type { Topology } from '../../../../design/model/topology.ts';
import { captionOf } from '../../../../picture/files/drawn/caption.ts';
import { drawView } from '../../../../picture/mermaid/registry.ts';
import { countCases } from '../../../../testing/generators/count-cases.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { judge } from '../../../../verdict/judge/judge.ts';
import { importMermaidFile } from '../../mermaid-file.ts';

const kinds = ['region', 'zone', 'rack', 'hypervisor'] as const;

/** Up to three locations of each kind in the one around them. A host can be at any level. */
const nested = fc
  .record({
    widths: fc.tuple(fc.nat(1), fc.nat(3), fc.nat(3), fc.nat(3)),
    masters: fc.constantFrom(3, 5),
    picks: fc.array(fc.nat(), { minLength: 9, maxLength: 9 }),
    isMixed: fc.boolean(),
    hasPair: fc.boolean(),
  })
  .map(({ widths, masters, picks, isMixed, hasPair }) => {
    const design = topology();
    const all: string[] = [];
    let level: (string | undefined)[] = [undefined];
    for (const [at, kind] of kinds.entries()) {
      if (widths[at] === 0) continue;
      level = level.flatMap((parent) =>
        Array.from({ length: widths[at]! }, () => {
          all.push(`${kind}-${all.length}`);
          design.domain(kind, all.at(-1)!, parent);
          return all.at(-1);
        }),
      );
    }
    design.stacked(masters).workers(1);
    if (hasPair) design.loadBalancers(2).vip('10.0.0.100');
    else design.kubeVip('10.0.0.100');
    const places = isMixed ? [...all, undefined] : level;
    return design
      .with(({ hosts }) => {
        for (const [at, host] of hosts.entries()) {
          const failureDomain = places[picks[at]! % places.length];
          if (failureDomain) host.failureDomain = failureDomain;
          else delete host.failureDomain;
        }
      })
      .build();
  });

async function importedVerdict(
  design: Topology,
  detail: 'roles' | 'components',
  isTitled: boolean,
) {
  const index = indexTopology(design);
  const caption = isTitled ? captionOf(index, { language: 'en' }) : undefined;
  const { text } = drawView(index, 'cluster', { detail, caption });
  const [read] = await importMermaidFile(text, 'a.mmd');
  return judge(indexTopology(read!.result.design!.topology));
}

const details = fc.constantFrom('roles', 'components');

it('survives no more than the design without a question, whichever locations a text hides', async () => {
  const count = countCases(40);
  await fc.assert(
    fc.property(nested, details, fc.boolean(), async (design, detail, isTitled) => {
      const own = judge(indexTopology(design));
      const read = await importedVerdict(design, detail, isTitled);
      expect(own.colour !== 'green' && read.colour === 'green').toBe(false);
      fc.pre(own.fatal.length > 0);
      count(design);
      const asks = read.facts.some(({ fact }) => fact === 'zones' || fact === 'location');
      expect(read.likely === 'fails' || asks).toBe(true);
    }),
    { seed: 1, numRuns: 80 },
  );
});
