import { expect, it } from 'vitest';
import { addComponentCommand, runCommands as run } from '../../../testing/edits/run-commands.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { etcdAccessOf, indexTopology } from '../../graph/topology-index.ts';
import { templates } from '../../model/templates/registry.ts';
import type { Topology } from '../../model/topology.ts';
import { DesignDraft } from '../draft.ts';
import { makeEtcdStacked, planEtcdPlacement } from '../layers/etcd-placement.ts';
import { planElementMove, planSelectionMove } from '../moving/move-into.ts';

const stacked = templates.find(({ id }) => id === 'stacked-3-zones')!.build();
const { etcdMembers, controlPlanes } = indexTopology(stacked);
const members = etcdMembers.map(({ id }) => id);

const moved = (design: Topology, id: string, place: string | null): Topology =>
  run(design, planElementMove(indexTopology(design), id, place)!);
const movedOut = (design: Topology, ids = members): Topology =>
  ids.reduce((now, id) => moved(now, id, null), design);
const movedBack = (design: Topology): Topology =>
  etcdMembers.reduce((now, { id, host }) => moved(now, id, host), design);

/** The placement, and for each master the number of members that it uses. */
function etcdUseOf(design: Topology): unknown[] {
  const index = indexTopology(design);
  const used = index.controlPlanes.map((each) => etcdAccessOf(index, each)?.members.length ?? 0);
  return [design.etcdClusters[0]?.placement, ...used];
}

it('makes etcd external when the last member leaves, and stacks it when the last is back', () => {
  expect(etcdUseOf(movedOut(stacked, members.slice(1)))).toEqual(['stacked', 1, 0, 0]);
  const external = movedOut(stacked);
  expect(etcdUseOf(external)).toEqual(['external', 3, 3, 3]);
  const one = moved(external, members[0]!, etcdMembers[0]!.host);
  expect(etcdUseOf(one)).toEqual(['external', 3, 3, 3]);
  expect(movedBack(external)).toEqual(stacked);
});

it('leaves no host behind of a member that went through a zone', () => {
  const zone = stacked.failureDomains.at(-1)!.id;
  expect(movedBack(moved(movedOut(stacked), members[0]!, zone)).hosts).toEqual(stacked.hosts);
});

it.each([
  ['members', members],
  ['masters', controlPlanes.map(({ id }) => id)],
])('follows one move of all %s', (_, ids) => {
  const after = run(stacked, planSelectionMove(indexTopology(stacked), ids, null)!);
  expect(etcdUseOf(after)).toEqual(['external', 3, 3, 3]);
});

it('follows the deletion of the last member on a master', () => {
  const after = run(movedOut(stacked, members.slice(1)), { type: 'remove', ids: [members[0]!] });
  expect(etcdUseOf(after)).toEqual(['external', 2, 2, 2]);
});

it('keeps a stored external etcd on the masters external', () => {
  const stored = { ...movedOut(stacked), hosts: stacked.hosts, components: stacked.components };
  const smaller = run(stored, { type: 'remove', ids: [controlPlanes[0]!.host] });
  expect(etcdUseOf(smaller)).toEqual(['external', 2, 2]);
  const master = run(stored, addComponentCommand('control-plane'));
  const larger = run(master, addComponentCommand('etcd', master.hosts.at(-1)!.id));
  expect(etcdUseOf(larger)).toEqual(['external', 4, 4, 4, 4]);
  const kubespray: Topology = { ...stored, cluster: { ...stored.cluster, installer: 'kubespray' } };
  expect(etcdUseOf(movedBack(movedOut(kubespray)))).toEqual(['external', 3, 3, 3]);
});

it('keeps three members external on three of five masters', () => {
  const design = topology().controlPlanes(5).externalEtcd(3).build();
  const index = indexTopology(design);
  const after = index.etcdMembers.reduce(
    (now, { id }, at) => moved(now, id, index.controlPlanes[at]!.host),
    design,
  );
  expect(etcdUseOf(after)).toEqual(['external', 3, 3, 3, 3, 3]);
});

it('finishes a stored design whose stacked members are all beside the masters', () => {
  const stored = { ...movedOut(stacked), links: stacked.links, etcdClusters: stacked.etcdClusters };
  const command = planEtcdPlacement(indexTopology(stored), stored.etcdClusters[0]!, 'external');
  expect(etcdUseOf(run(stored, command))).toEqual(['external', 3, 3, 3]);
});

it('stacks without a fourth master if a member that left was replaced', () => {
  const out = movedOut(stacked, members.slice(0, 1));
  const four = run(out, addComponentCommand('etcd', etcdMembers[0]!.host));
  const draft = new DesignDraft(indexTopology(four));
  makeEtcdStacked(draft, four.etcdClusters[0]!);
  expect(etcdUseOf(draft.index.topology)).toEqual(['stacked', 1, 1, 1]);
  expect(draft.index.topology.hosts).toEqual(stacked.hosts);
});
