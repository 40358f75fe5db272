import { expect, it } from 'vitest';
import { topology } from '../../../testing/topology-builder.ts';
import type { Topology } from '../../model/topology.ts';
import { listedUnknownFacts } from '../../model/provenance/unknown-facts.ts';
import { applyCommand } from '../apply.ts';
import type { Command } from '../command.ts';

const unknown = [
  { fact: 'kubernetes-version' },
  { fact: 'masters' },
  { fact: 'backup', element: 'etcd' },
  { fact: 'address', element: 'host-m1' },
  { fact: 'fact-of-a-later-version' },
];

function designWithUnknownFacts(): Topology {
  const built = topology().stacked(3).loadBalancers(2).vip('10.0.0.100').build();
  return { ...built, checks: { ...built.checks, unknown } };
}

function designAfter(...commands: readonly Command[]): Topology {
  return commands.reduce((before, command) => {
    const result = applyCommand(before, command);
    if (!result.ok) throw new Error(result.reason.text.en);
    return result.topology;
  }, designWithUnknownFacts());
}

const unknownFactsOf = (edited: Topology): string[] =>
  (edited.checks.unknown ?? []).map(({ fact }) => fact);
const all = unknown.map(({ fact }) => fact);
const allFactsExcept = (fact: string): string[] => all.filter((each) => each !== fact);

it('keeps facts that an edit does not say', () => {
  expect(unknownFactsOf(designAfter({ type: 'add-host' }))).toEqual(all);
  expect(unknownFactsOf(designAfter({ type: 'remove', ids: ['m3'] }))).toEqual(all);
});

it.each<[string, Command]>([
  [
    'kubernetes-version',
    { type: 'update-settings', part: 'cluster', patch: { kubernetesVersion: '1.36.1' } },
  ],
  [
    'backup',
    {
      type: 'update-element',
      collection: 'etcdClusters',
      id: 'etcd',
      patch: { backupTarget: 'nas' },
    },
  ],
  ['masters', { type: 'add-component', kind: 'control-plane', target: {} }],
  ['address', { type: 'remove', ids: ['host-m1'] }],
])('no longer lists %s after an edit that says it', (fact, command) => {
  expect(unknownFactsOf(designAfter(command))).toEqual(allFactsExcept(fact));
  const label = { text: { en: 'Both' } };
  expect(unknownFactsOf(designAfter({ type: 'batch', label, commands: [command] }))).toEqual(
    allFactsExcept(fact),
  );
});

it('counts an assumed value as said once somebody enters it', () => {
  const { kubernetesVersion } = designWithUnknownFacts().cluster;
  const patch = { kubernetesVersion };
  expect(unknownFactsOf(designAfter({ type: 'update-settings', part: 'cluster', patch }))).toEqual(
    allFactsExcept('kubernetes-version'),
  );
});

it('has no list when nothing is unknown any longer', () => {
  const built = designWithUnknownFacts();
  const checks = { ...built.checks, unknown: [{ fact: 'kubernetes-version' }] };
  const patch = { kubernetesVersion: '1.36.1' };
  const result = applyCommand(
    { ...built, checks },
    { type: 'update-settings', part: 'cluster', patch },
  );
  expect(result.ok && Object.hasOwn(result.topology.checks, 'unknown')).toBe(false);
});

it('reads only facts that this version knows', () => {
  expect(listedUnknownFacts(designWithUnknownFacts()).map(({ fact }) => fact)).toEqual(
    allFactsExcept('fact-of-a-later-version'),
  );
});

it('takes an address off the list of what an import left out, once somebody enters it', () => {
  const leftOut = ['10.0.0.50', '10.0.0.51'].map((about) => ({
    kind: 'address',
    place: 'a:1',
    about,
  }));
  const edited = designAfter(
    { type: 'update-settings', part: 'checks', patch: { leftOut } },
    { type: 'add-host', addresses: ['10.0.0.50'] },
  );
  expect(edited.checks.leftOut).toEqual(leftOut.slice(1));
});
