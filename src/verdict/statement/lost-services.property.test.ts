import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { hostsLostWith } from '../../design/graph/lost-with.ts';
import { allHostsInDomain, indexTopology } from '../../design/graph/topology-index.ts';
import { servicesOf } from '../../design/services/services.ts';
import { whatIfTable } from '../../report/what-if-table.ts';
import { arbitrarySoundDesign } from '../../testing/generators/arbitrary-design.ts';
import {
  arbitraryServices,
  withPlacedServices,
} from '../../testing/generators/arbitrary-services.ts';
import { topology } from '../../testing/topology-builder.ts';
import { inEnglish } from '../../testing/verdict/tell-scenario.ts';
import { explainScenario } from '../analysis/scenario/explain-scenario.ts';
import { judge } from '../judge/judge.ts';
import { summariseFailure } from './say-failure.ts';

it('names a service exactly if a side reaches none of its running hosts', async () => {
  const picks = fc.array(fc.nat(40), { maxLength: 2 });
  await fc.assert(
    fc.property(
      arbitrarySoundDesign,
      arbitraryServices(),
      picks,
      fc.nat(40),
      (drawn, shapes, failures, cut) => {
        const index = indexTopology(withPlacedServices(drawn, shapes));
        const ids = [...index.domains.keys(), ...index.hosts.keys()];
        const pick = (at: number): string => ids[at % ids.length]!;
        const [failed, isolated] = [failures.map(pick), pick(cut)];
        const down = new Set(
          failed.flatMap((id) => [id, ...hostsLostWith(index, id).map((host) => host.id)]),
        );
        const inside = new Set([
          isolated,
          ...allHostsInDomain(index, isolated).map(({ id }) => id),
        ]);
        for (const side of explainScenario(index, { failed, cuts: [[isolated]] }).sides) {
          const viewer = side.state.hosts.find((id) => !down.has(id));
          const serves = ({ id }: { id: string }): boolean =>
            !down.has(id) && (viewer === undefined || inside.has(id) === inside.has(viewer));
          const lost = servicesOf(index).filter(({ hosts }) => hosts[0] && !hosts.some(serves));
          expect(side.lostServices.map(({ id }) => id)).toEqual(lost.map(({ id }) => id));
        }
      },
    ),
    { numRuns: 60 },
  );
});

it('agrees on lost DNS in the headline, its colour, the failure table and the verdict', async () => {
  const design = topology()
    .zones(3)
    .stacked(3)
    .cloudLoadBalancer('other', { zones: ['zone-a', 'zone-b', 'zone-c'] })
    .build();
  expect(judge(indexTopology(design))).toMatchObject({
    colour: 'green',
    cause: undefined,
    facts: [],
  });
  const seen = new Set<boolean>();
  await fc.assert(
    fc.property(arbitraryServices(['DNS', 'Internal DNS']), (shapes) => {
      const index = indexTopology(withPlacedServices(design, shapes));
      const told = [...index.domains.keys(), ...index.hosts.keys()].map((id) => {
        const scenario = { failed: [id] };
        const said = summariseFailure(index, {
          scenario,
          report: explainScenario(index, scenario),
        })!;
        const lacksName = inEnglish(said.result).includes('cannot resolve');
        expect(said.colour).toBe(lacksName ? 'amber' : 'green');
        return lacksName;
      });
      const isFragile = told.includes(true);
      seen.add(isFragile);
      expect(judge(index).colour).toBe(isFragile ? 'amber' : 'green');
      expect(JSON.stringify(whatIfTable(index)).includes('cannot resolve')).toBe(isFragile);
    }),
    { numRuns: 40 },
  );
  expect(seen.size).toBe(2);
});
