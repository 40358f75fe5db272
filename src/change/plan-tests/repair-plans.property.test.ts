import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { renderMessage } from '../../design/model/message.ts';
import { runToEnd } from '../../design/model/utils/run-to-end.ts';
import type { Topology } from '../../design/model/topology.ts';
import { countCases } from '../../testing/generators/count-cases.ts';
import { stackedDesign } from '../../testing/plans/planned.ts';
import { topology } from '../../testing/topology-builder.ts';
import { advise } from '../../advice/advise.ts';
import { designAfter } from '../../advice/next-changes.ts';
import { planChange } from '../make-plan.ts';
import { withOnlyPlaceholders } from '../../testing/designs/placeholders.ts';

/**
 * Gives each host without an address one in the subnet of its zone, from the number `first`. It
 * confirms guessed addresses, because a plan writes no examples.
 */
function withZonalAddresses(design: Topology, first: number): Topology {
  const hosts = design.hosts.map((host, at) => {
    const zone = design.failureDomains.findIndex(({ id }) => id === host.failureDomain);
    return host.addresses.length > 0
      ? host
      : { ...host, addresses: [`10.${zone + 1}.0.${first + at}`] };
  });
  return withOnlyPlaceholders({ ...design, hosts }, []);
}

/** Clusters in two routed zones, one of which has the quorum. */
const crowded = fc
  .record({
    members: fc.constantFrom(3, 4, 5),
    isStacked: fc.boolean(),
    apart: fc.constantFrom(1, 2),
  })
  .map(({ members, isStacked, apart }) => {
    const zones = topology().zones(2);
    const design = (
      isStacked ? zones.stacked(members) : zones.controlPlanes(2).externalEtcd(members)
    )
      .nodeProxy()
      .build();
    for (const host of design.hosts) {
      const zone = design.failureDomains[Number(Number(host.name.at(-1)) <= apart)];
      Object.assign(host, { failureDomain: zone?.id, addresses: [] });
    }
    return withZonalAddresses(design, 10);
  });

it('no step of a repair’s plan leaves etcd with less tolerance than it had at the start', async () => {
  const replaces = countCases(3);
  await fc.assert(
    fc.property(crowded, (design) => {
      const index = indexTopology(design);
      for (const repair of runToEnd(advise(index))) {
        const { start, steps } = planChange(
          design,
          withZonalAddresses(designAfter(index, repair).topology, 50),
        );
        const weaker = steps.filter(({ after }) => after.spareMembers < start.spareMembers);
        expect(weaker.map(({ title }) => renderMessage(title, 'en'))).toEqual([]);
        const removes = steps.some(({ kind }) => /^remove-(?:master|etcd)/.test(kind));
        expect(repair.moves.some((move) => renderMessage(move, 'en').startsWith('Replace'))).toBe(
          removes,
        );
        if (removes) replaces(design);
      }
    }),
    { numRuns: 8, endOnFailure: true },
  );
});

it('says that a new name gives the safer order, and what a firewall must allow', () => {
  const to = stackedDesign(3);
  Object.assign(to.hosts[2] ?? {}, { addresses: ['10.0.0.29'] });
  expect(planChange(stackedDesign(3), to).notes.map((note) => renderMessage(note, 'en'))).toEqual([
    expect.stringMatching(
      /changes the address of master-3.*If you give the new host a different name/,
    ),
    expect.stringMatching(/firewall.*master-3 \(10\.0\.0\.29\)/),
  ]);
});
