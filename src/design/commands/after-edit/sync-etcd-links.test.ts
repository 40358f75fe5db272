import { describe, expect, it } from 'vitest';
import {
  allMembersDesign,
  etcdUseOfMasters,
  ownMembersDesign,
  twoSitesDesign,
} from '../../../testing/designs/witness-designs.ts';
import { runCommands } from '../../../testing/edits/run-commands.ts';
import { indexTopology } from '../../graph/topology-index.ts';
import { hasWitness } from '../../graph/witness.ts';
import { templateById } from '../../model/templates/registry.ts';
import type { Topology } from '../../model/topology.ts';
import type { Command } from '../command.ts';
import { planAddSimilarHost, planGrowLayer } from '../layers/count-layer.ts';
import { planEtcdPlacement } from '../layers/etcd-placement.ts';

const usesOf = (design: Topology, ...commands: Command[]): string =>
  etcdUseOfMasters(runCommands(design, ...commands)).join(' ');
const inZone = (failureDomain: string) => ({ failureDomain });
const dropWitness: Command = { type: 'add-component', kind: 'etcd', target: inZone('zone-c') };
const dropMaster: Command = {
  type: 'add-component',
  kind: 'control-plane',
  withEtcd: true,
  target: inZone('zone-a'),
};
const useInstaller = (installer: string): Command => ({
  type: 'update-settings',
  part: 'cluster',
  patch: { installer },
});
const chooseWitness = (design: Topology): Topology =>
  runCommands(design, planEtcdPlacement(indexTopology(design), design.etcdClusters[0]!, 'witness'));

it('links the masters to their own members when a witness is dropped', () => {
  expect(usesOf(twoSitesDesign())).toBe('stacked stacked stacked stacked');
  expect(usesOf(twoSitesDesign(), dropWitness)).toBe('own own own own');
});

it('links the masters of another installer to all members', () => {
  expect(usesOf(ownMembersDesign(), useInstaller('kubespray'))).toBe('all all all all');
  const kubespray = runCommands(twoSitesDesign(), useInstaller('kubespray'));
  expect(usesOf(chooseWitness(kubespray))).toBe('all all all all');
});

it.each([
  ['own', ownMembersDesign()],
  ['all', allMembersDesign()],
])('lets a new master follow masters that use %s members', (use, design) => {
  const copy = planAddSimilarHost(indexTopology(design), indexTopology(design).controlPlanes[0]!)!;
  for (const command of [dropMaster, copy])
    expect(usesOf(design, command)).toBe(Array.from({ length: 5 }, () => use).join(' '));
});

it('adds two masters at a time beside a witness, so that the voters stay odd', () => {
  const index = indexTopology(ownMembersDesign());
  const grow = planGrowLayer(
    index,
    index.controlPlanes.map(({ id }) => id),
  )!;
  expect(usesOf(index.topology, grow)).toBe('own own own own own own');
});

it('keeps all members for a new master that gets a member later', () => {
  const design = runCommands(allMembersDesign(), dropMaster);
  const target = { host: design.hosts.at(-1)!.id };
  expect(usesOf(design, { type: 'add-component', kind: 'etcd', target })).toBe(
    'all all all all all',
  );
});

it('leaves a master without etcd until its member is back', () => {
  const design = runCommands(ownMembersDesign(), { type: 'remove', ids: ['etcd-2'] });
  expect(usesOf(design)).toBe('own none own own');
  const target = { host: 'host-master-2' };
  expect(usesOf(design, { type: 'add-component', kind: 'etcd', target })).toBe('own own own own');
});

it('rejects a link to the member of another master', () => {
  expect(() =>
    usesOf(ownMembersDesign(), { type: 'connect', from: 'master-1', to: 'etcd-2' }),
  ).toThrow('a single etcd endpoint list');
});

it('names a new member after the host of its master, unless that name is neutral', () => {
  const design = runCommands(
    ownMembersDesign(),
    { type: 'remove', ids: ['etcd-1', 'etcd-2'] },
    { type: 'rename', id: 'host-master-1', name: 'hb-cp-01' },
    { type: 'add-component', kind: 'etcd', target: { host: 'host-master-1' } },
    { type: 'add-component', kind: 'etcd', target: { host: 'host-master-2' } },
  );
  expect(indexTopology(design).etcdMembers.map(({ name }) => name)).toEqual([
    'etcd-3',
    'etcd-4',
    'witness',
    'hb-cp-01',
    'etcd-2',
  ]);
});

describe('the choice “Stacked with a witness”', () => {
  it.each([
    ['stacked-3-zones', 2, 3],
    ['stacked-5-2-2-1', 4, 3],
    ['external-5-5-3-zones', 4, 3],
    ['bad-two-zones-2-1', 4, 3],
    ['single-master', 2, 1],
  ])('gives %s %i masters and a witness', (id, masters, zones) => {
    const design = chooseWitness(templateById(id)!.build());
    const index = indexTopology(design);
    expect(hasWitness(index)).toBe(true);
    expect(etcdUseOfMasters(design)).toEqual(Array.from({ length: masters }, () => 'own'));
    expect([index.etcdMembers.length, index.domains.size]).toEqual([masters + 1, zones]);
  });

  it('keeps the links of a design that has a witness', () => {
    expect(chooseWitness(allMembersDesign())).toEqual(allMembersDesign());
  });
});
