import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Command } from '../../design/commands/command.ts';
import { planEtcdPlacement } from '../../design/commands/layers/etcd-placement.ts';
import { planElementMove } from '../../design/commands/moving/move-into.ts';
import { lacksMastersOrEtcd } from '../../design/graph/sketch.ts';
import {
  etcdAccessOf,
  indexTopology,
  type TopologyIndex,
} from '../../design/graph/topology-index.ts';
import { templates } from '../../design/model/templates/registry.ts';
import type { Topology } from '../../design/model/topology.ts';
import { runCommands } from '../../testing/edits/run-commands.ts';
import { checkDesign } from './run.ts';

const starts = templates
  .map((each) => each.build())
  .filter((each) => !lacksMastersOrEtcd(indexTopology(each)));

const edit = fc.record({
  kind: fc.constantFrom('out', 'out', 'out', 'join', 'join', 'join', 'delete', 'delete-host'),
  isMaster: fc.constantFrom(false, false, false, true),
  what: fc.nat(),
  where: fc.nat(),
});

type Edit = typeof edit extends fc.Arbitrary<infer Value> ? Value : never;

/** Moves a member or master out or onto a host of the other kind, or deletes it. */
function commandFor(index: TopologyIndex, { kind, isMaster, what, where }: Edit): Command {
  const { controlPlanes, etcdMembers, topology } = index;
  const [own, others] = isMaster ? [controlPlanes, etcdMembers] : [etcdMembers, controlPlanes];
  const { id, host } = own[what % own.length]!;
  if (kind === 'delete') return { type: 'remove', ids: [id] };
  if (kind === 'delete-host') return { type: 'remove', ids: [host] };
  const places =
    kind === 'join'
      ? others.map((each) => each.host)
      : [null, ...topology.failureDomains.map((each) => each.id)];
  return planElementMove(index, id, places[where % places.length]!)!;
}

const halfWayDesigns = fc
  .tuple(fc.constantFrom(...starts), fc.array(edit, { minLength: 1, maxLength: 6 }))
  .map(([start, edits]) =>
    edits.reduce((design, each) => {
      const after = runCommands(design, commandFor(indexTopology(design), each));
      return lacksMastersOrEtcd(indexTopology(after)) ? design : after;
    }, start),
  );

function membersOnMastersOf({ controlPlanes, etcdMembers }: TopologyIndex): number {
  return etcdMembers.filter(({ host }) => controlPlanes.some((each) => each.host === host)).length;
}

function emptyHostsOf(design: Topology): string[] {
  const { componentsOnHost } = indexTopology(design);
  return design.hosts.flatMap(({ id }) => (componentsOnHost.has(id) ? [] : [id]));
}

it('never leaves etcd stacked without a member on a master', async () => {
  await fc.assert(
    fc.property(halfWayDesigns, (design) => {
      const index = indexTopology(design);
      fc.pre(membersOnMastersOf(index) === 0);
      expect(design.etcdClusters[0]!.placement).toBe('external');
      for (const master of index.controlPlanes) expect(etcdAccessOf(index, master)).toBeDefined();
    }),
  );
});

it.each(['external', 'stacked'] as const)(
  'makes etcd %s from every half-way state',
  async (place) => {
    await fc.assert(
      fc.property(halfWayDesigns, (design) => {
        const before = indexTopology(design);
        const after = runCommands(
          design,
          planEtcdPlacement(before, design.etcdClusters[0]!, place),
        );
        const index = indexTopology(after);
        const { length } = index.etcdMembers;
        expect(after.etcdClusters.map(({ placement }) => placement)).toEqual([place]);
        expect(membersOnMastersOf(index)).toBe(place === 'stacked' ? length : 0);
        expect(length).toBeLessThanOrEqual(
          Math.max(before.etcdMembers.length, before.controlPlanes.length),
        );
        for (const master of index.controlPlanes)
          expect(etcdAccessOf(index, master)?.placement).toBe(place);
        expect(emptyHostsOf(design)).toEqual(expect.arrayContaining(emptyHostsOf(after)));
        expect(checkDesign(index).diagnostics.map(({ rule }) => rule)).not.toContain(
          'control-plane/stacked-partial',
        );
      }),
    );
  },
);
