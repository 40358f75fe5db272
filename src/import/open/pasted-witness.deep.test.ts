import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { isUnknown } from '../../design/model/provenance/unknown-facts.ts';
import { allMembersDesign, etcdUseOfMasters } from '../../testing/designs/witness-designs.ts';
import { designFromPastedHosts } from '../../testing/edits/pasted-rows.ts';

const listOf = (masters: readonly string[], site: string, role = 'control plane'): string =>
  [
    'Hostname\tIP\tSite\tRole',
    ...masters.map((zone, at) => `cp${at + 1}\t10.42.10.${at + 11}\t${zone}\t${role}`),
    `wit\t10.42.90.5\t${site}\tetcd witness`,
  ].join('\n');
const twoSites = ['Harbour', 'Harbour', 'Uplands', 'Uplands'];
const membersOf = (text: string): string[] =>
  indexTopology(designFromPastedHosts(text)).etcdMembers.map(({ name }) => name);

it('gives each master a member beside a lone witness, and asks whether that is right', () => {
  const list = listOf(twoSites, 'Office');
  const design = designFromPastedHosts(list);
  expect(membersOf(list)).toEqual(['cp1', 'cp2', 'cp3', 'cp4', 'wit']);
  expect(etcdUseOfMasters(design)).toEqual(['own', 'own', 'own', 'own']);
  expect(isUnknown(design, 'etcd-placement')).toBe(true);
});

it('does not ask if the list names the members', () => {
  const design = designFromPastedHosts(listOf(twoSites, 'Office', 'master+etcd'));
  expect(etcdUseOfMasters(design)).toEqual(['own', 'own', 'own', 'own']);
  expect(isUnknown(design, 'etcd-placement')).toBe(false);
});

it.each([
  ['an odd number of masters', listOf(twoSites.slice(1), 'Office')],
  ['a master in its site', listOf(twoSites, 'Harbour')],
  ['no site', listOf(twoSites, '')],
])('takes a lone member for all of etcd with %s', (_, list) => {
  expect(membersOf(list)).toEqual(['wit']);
});

it('keeps the links of a design whose masters use all members', () => {
  const design = designFromPastedHosts(listOf(twoSites, 'Office'), allMembersDesign());
  expect(etcdUseOfMasters(design)).toEqual(['all', 'all', 'all', 'all']);
});
