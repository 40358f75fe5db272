import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { domainsOfKind } from '../design/graph/domains.ts';
import { indexTopology, type TopologyIndex } from '../design/graph/topology-index.ts';
import { renderMessage } from '../design/model/message.ts';
import type { Topology } from '../design/model/topology.ts';
import { twoRoomsAndOffice } from '../testing/designs/two-rooms.ts';
import { runCommands } from '../testing/edits/run-commands.ts';
import { withStorageAndLines } from '../testing/generators/arbitrary-sharing.ts';
import { countCases } from '../testing/generators/count-cases.ts';
import { ordinaryDesign } from '../testing/generators/ordinary-design.ts';
import { colourOfStates } from '../verdict/analysis/colour-of-states.ts';
import { evaluateScenario } from '../verdict/analysis/evaluate.ts';
import { remoteCausesOf } from '../verdict/analysis/remote-causes.ts';
import { judge } from '../verdict/judge/judge.ts';
import { bestRepair } from './advise.ts';
import { withoutDependencies } from './dependencies.ts';

const colourOf = (design: Topology) => judge(indexTopology(design)).colour;

it('has a repair for each red design with arrays and single uplinks, which ends the red', async () => {
  const designs = withStorageAndLines(fc.oneof(ordinaryDesign, fc.constant(twoRoomsAndOffice())));
  const property = fc.property(designs, (design) => {
    fc.pre(colourOf(design) === 'red');
    const repair = bestRepair(indexTopology(design));
    const moves = (repair?.moves ?? []).map((each) => renderMessage(each, 'en'));
    const after = runCommands(design, ...(repair?.commands ?? []));
    expect({ moves, colour: colourOf(after) }).not.toMatchObject({ colour: 'red' });
    expect(moves).toEqual([...new Set(moves)]);
  });
  await fc.assert(property);
});

it('moves no disk and adds no link that the repair can do without', async () => {
  const changed = countCases();
  const property = fc.property(withStorageAndLines(fc.constant(twoRoomsAndOffice())), (design) => {
    const after = runCommands(design, ...(bestRepair(indexTopology(design))?.commands ?? []));
    const arrays = design.failureDomains.slice(3);
    const zones = after.failureDomains.slice(0, 3);
    const undone = [
      ...design.hosts.flatMap((was, at) =>
        was.storage === after.hosts[at]?.storage
          ? []
          : { ...after, hosts: after.hosts.with(at, was), failureDomains: [...zones, ...arrays] },
      ),
      ...zones.flatMap(({ through }, at) => {
        const was = design.failureDomains[at]!;
        if (was.through === through) return [];
        return { ...after, failureDomains: after.failureDomains.with(at, was) };
      }),
    ];
    for (const each of undone) {
      expect(colourOf(each)).toBe('red');
      changed(design);
    }
  });
  await fc.assert(property);
});

it('names arrays or uplinks exactly if the API survives the loss of a zone without them', async () => {
  const named = countCases();
  const property = fc.property(withStorageAndLines(ordinaryDesign), (design) => {
    const index = indexTopology(design);
    const survives = (given: TopologyIndex, id: string): boolean =>
      colourOfStates(evaluateScenario(given, { failed: [id] })) === 'green';
    for (const { id } of domainsOfKind(index, 'zone').filter((zone) => !survives(index, zone.id))) {
      const { hosts = [], zones = [] } = remoteCausesOf(index, id) ?? {};
      expect(hosts.length + zones.length > 0).toBe(survives(withoutDependencies(index), id));
      if (hosts.length + zones.length > 0) named(design);
    }
  });
  await fc.assert(property);
});
