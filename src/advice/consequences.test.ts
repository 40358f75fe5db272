import { expect, it } from 'vitest';
import { runCommands } from '../testing/edits/run-commands.ts';
import { topology } from '../testing/topology-builder.ts';
import { listChanges } from '../design/diff/list-changes.ts';
import { indexTopology } from '../design/graph/topology-index.ts';
import { renderMessage } from '../design/model/message.ts';
import type { Topology } from '../design/model/topology.ts';
import { compareLosses, compareVerdicts, verdictEffectsOfChanges } from './consequences.ts';

const mine = topology().zones(3).stacked(3).loadBalancers(2).vip('10.0.0.100').oneSegment().build();
const move = (host: string, failureDomain: string) =>
  ({ type: 'move-host', host, failureDomain }) as const;
const setAddress = (id: string, value: string) =>
  ({ type: 'update-element', collection: 'hosts', id, patch: { addresses: [value] } }) as const;

function effectTexts(after: Topology): string[] {
  const keys = listChanges(mine, after).map(({ key }) => key);
  const steps = verdictEffectsOfChanges(mine, after, keys);
  let step = steps.next();
  while (step.done !== true) step = steps.next();
  return [...step.value.values()].map(
    ({ sentence, isWorse }) => `${isWorse ? '! ' : ''}${renderMessage(sentence, 'en')}`,
  );
}

function lossTexts(after: Topology): string[] {
  return compareLosses(indexTopology(mine), indexTopology(after)).map(
    (loss) => `${renderMessage(loss.name, 'en')} ${loss.before} ${loss.after}`,
  );
}

it('names the change that is fatal, and calls the others harmless', () => {
  const theirs = runCommands(mine, move('host-m3', 'zone-b'), setAddress('host-lb2', '10.0.0.77'));
  expect(effectTexts(theirs)).toEqual([
    '! With this change alone: Fails if zone-b is lost: etcd loses quorum (1 of 3 members left).',
    'Failure tolerance stays the same.',
  ]);
  expect(compareVerdicts(mine, theirs)).toMatchObject({
    before: { state: 'survives' },
    after: { state: 'fails' },
    isWorse: true,
  });
  expect(compareVerdicts(theirs, mine).isWorse).toBe(false);
  expect(lossTexts(theirs)).toEqual([
    'Any one host works works',
    'zone-a works works',
    'zone-b works stops',
    'zone-c works works',
  ]);
});

it('raises no alarm for changes that make up for each other', () => {
  const swapped = runCommands(mine, move('host-m3', 'zone-b'), move('host-m2', 'zone-c'));
  const alone = expect.stringMatching(/^With this change alone: Fails if zone-/);
  expect(effectTexts(swapped)).toEqual([alone, alone]);
});

it('finds changes that are fatal only together', () => {
  const theirs = runCommands(mine, move('host-lb1', 'zone-c'), move('host-lb2', 'zone-c'));
  const together = expect.stringMatching(/^! Fails if zone-c.*in combination with others/);
  expect(effectTexts(theirs)).toEqual([together, together]);
});

it('promises nothing that depends on an unknown fact', () => {
  const unstated = {
    type: 'update-settings',
    part: 'network',
    patch: { hostSubnets: [] },
  } as const;
  const theirs = runCommands(mine, unstated, setAddress('host-lb2', '10.0.7.5'));
  const { after, isWorse } = compareVerdicts(mine, theirs);
  expect([after.state, isWorse]).toEqual(['depends', true]);
  expect(renderMessage(after.sentence, 'en')).toMatch(/, if .* share a VLAN$/);
  expect(lossTexts(theirs)).toContain('zone-a works open');
});

it('does not call a change harmless that brings an error', () => {
  const patch = { podSubnets: ['10.0.0.0/8'] };
  const theirs = runCommands(mine, { type: 'update-settings', part: 'cluster', patch });
  expect(effectTexts(theirs)).toEqual([expect.stringMatching(/^! /)]);
});
