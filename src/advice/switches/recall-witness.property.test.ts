import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { vipMemberIds } from '../../design/model/schema/endpoint-traits.ts';
import type { Topology } from '../../design/model/topology.ts';
import { SwitchingUser } from '../../testing/edits/switching-user.ts';
import { ordinaryDesign } from '../../testing/generators/ordinary-design.ts';

/** A design without its ids, which an element does not keep when it returns. */
function withoutIds(design: Topology): unknown {
  const { hosts, components } = indexTopology(design);
  const nameOf = (id: string): string => {
    const component = components.get(id);
    return component ? `${component.kind} on ${hosts.get(component.host)!.name}` : id;
  };
  const byName = <T>(list: readonly T[], keyOf: (each: T) => string, drop: object) =>
    Object.fromEntries(list.map((each) => [keyOf(each), { ...each, ...drop }]));
  return {
    cluster: design.cluster,
    locations: design.failureDomains.map(({ name }) => name).toSorted(),
    hosts: byName(design.hosts, ({ name }) => name, { id: '' }),
    components: byName(design.components, ({ id }) => nameOf(id), { id: '', host: '' }),
    etcd: design.etcdClusters.map((each) => ({ ...each, members: each.members.length })),
    holders: design.endpoints.map((each) => vipMemberIds(each).map(nameOf).toSorted()),
    links: design.links.map(({ from, to }) => `${nameOf(from)} > ${nameOf(to)}`).toSorted(),
  };
}

const designs = ordinaryDesign.filter(({ hosts }) => hosts.length < 30);

function userWithWitness(design: Topology, usesAllMembers: boolean): SwitchingUser {
  const user = new SwitchingUser(design);
  user.choose('placement', 'witness');
  expect(user.option('placement')).toBe('witness');
  const [from, to] = [user.index.controlPlanes[0]!.id, design.etcdClusters[0]!.id];
  if (usesAllMembers) user.edit({ type: 'connect', from, to });
  return new SwitchingUser(user.design);
}

/** Makes the `switches`, perhaps an unrelated edit, and goes back. Returns the end and the start. */
function roundTrip(
  user: SwitchingUser,
  [chooser, ...options]: readonly ['placement' | 'installer', ...string[]],
  edits: boolean,
): readonly [now: unknown, start: unknown] {
  const [start, first] = [user.design, user.option(chooser)!];
  for (const option of options) user.choose(chooser, option);
  fc.pre(user.option(chooser) !== first);
  if (edits) user.edit({ type: 'update-settings', part: 'metadata', patch: { description: 'x' } });
  user.choose(chooser, first);
  return edits ? [withoutIds(user.design), withoutIds(start)] : [user.design, start];
}

it('loses nothing by a switch to a witness and back', async () => {
  await fc.assert(
    fc.property(designs, fc.boolean(), (design, edits) => {
      const [now, start] = roundTrip(new SwitchingUser(design), ['placement', 'witness'], edits);
      expect(now).toEqual(start);
    }),
  );
});

it('loses nothing by switches away from a witness and back', async () => {
  const tours = fc.constantFrom<Parameters<typeof roundTrip>[1]>(
    ['placement', 'stacked'],
    ['placement', 'external'],
    ['placement', 'stacked', 'external'],
    ['placement', 'external', 'stacked'],
    ['installer', 'kubespray'],
  );
  await fc.assert(
    fc.property(designs, fc.boolean(), tours, fc.boolean(), (design, usesAll, tour, edits) => {
      const [now, start] = roundTrip(userWithWitness(design, usesAll), tour, edits);
      expect(now).toEqual(start);
    }),
  );
});
