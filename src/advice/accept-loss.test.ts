import { expect, it } from 'vitest';
import { planShrinkLayer } from '../design/commands/layers/count-layer.ts';
import { indexTopology, type TopologyIndex } from '../design/graph/topology-index.ts';
import { runToEnd } from '../design/model/utils/run-to-end.ts';
import { inEnglish } from '../testing/verdict/tell-scenario.ts';
import { topology } from '../testing/topology-builder.ts';
import { problemsOf } from '../verdict/diagnostics/run.ts';
import { judge } from '../verdict/judge/judge.ts';
import { survivalWithSettledLosses } from '../verdict/judge/settled-losses.ts';
import { lossAcceptanceOf } from './accept-loss.ts';
import { advise, bestRepair, withRepairFixes } from './advise.ts';
import { compareVerdicts } from './consequences.ts';
import { designAfter } from './next-changes.ts';
import { secondChoiceOf } from './second-choice.ts';

const twoRooms = (masters = 3) =>
  topology().zones(2).stacked(masters).loadBalancers(2).vip('10.0.0.100').oneSegment();
const accept = (index: TopologyIndex) => designAfter(index, lossAcceptanceOf(index)!);

it('names the new zone of a repair, and then offers the drawn ones and the acceptance', () => {
  const labels: string[] = [];
  let index = indexTopology(twoRooms(2).profile('multi-zone').build());
  while (judge(index).colour === 'red' && labels.length < 8) {
    const second = secondChoiceOf(index, runToEnd(advise(index)))!;
    const edit = second.is === 'accept' ? second.acceptance : second.repair;
    labels.push(inEnglish(bestRepair(index)!.label), inEnglish(edit.label));
    index = designAfter(index, edit);
  }
  expect(labels).toEqual([
    'Expand to 3 masters, with 1 new zone',
    'Expand to 3 masters',
    expect.stringMatching(/ a new zone/),
    'Accept the risk of losing zone-a',
  ]);
  expect(index.topology.checks.profile).toBe('multi-zone');
});

it('is red again, with its errors, if two accepted rooms lose a master', () => {
  const index = accept(indexTopology(twoRooms().build()));
  const command = planShrinkLayer(
    index,
    index.controlPlanes.map(({ id }) => id),
  )!;
  const smaller = designAfter(index, { commands: [command] });
  expect(judge(smaller)).toMatchObject({ colour: 'red', accepted: [] });
  expect(problemsOf(smaller)[0]?.severity).toBe('error');
});

/** Two rooms with the loss of zone-a accepted, and then `host` in `failureDomain`. */
function movedAfterAcceptance(host: string, failureDomain: string) {
  const accepted = accept(indexTopology(twoRooms().build()));
  const index = designAfter(accepted, { commands: [{ type: 'move-host', host, failureDomain }] });
  return { accepted, index };
}

it('fixes a warning of two accepted rooms without a third', () => {
  const { index } = movedAfterAcceptance('host-lb2', 'zone-a');
  const fixes = withRepairFixes(index, problemsOf(index)).flatMap(({ fix }) => fix ?? []);
  const { hosts } = designAfter(index, fixes[0]!);
  expect(hosts.get('host-lb2')?.failureDomain).toBe('zone-b');
});

it.each(['host-lb1', 'host-m1'])(
  'repairs two accepted rooms without a third after %s has moved',
  (host) => {
    const { accepted, index } = movedAfterAcceptance(host, 'zone-b');
    const [best, ...others] = runToEnd(advise(index));
    expect(judge(index).colour).toBe('red');
    expect([best?.newLocations, best?.verdict.sentence]).toEqual([
      undefined,
      judge(accepted).sentence,
    ]);
    expect(others.some(({ verdict }) => verdict.colour === 'green')).toBe(true);
  },
);

it('is red again if a higher goal demands the accepted loss', () => {
  const raised = designAfter(accept(indexTopology(twoRooms().build())), {
    commands: [{ type: 'update-settings', part: 'checks', patch: { profile: 'multi-zone' } }],
  });
  expect(judge(raised)).toMatchObject({ colour: 'red', accepted: [] });
  expect(judge(accept(raised)).accepted).toEqual(['zone-a']);
});

it('gives two equal rooms a majority before it accepts the loss of both', () => {
  const index = indexTopology(twoRooms(4).build());
  const second = secondChoiceOf(index, runToEnd(advise(index)));
  const repaired = second?.is === 'inPlace' ? designAfter(index, second.repair) : index;
  expect(lossAcceptanceOf(repaired)?.losses).toHaveLength(1);
});

it('is worse than green, and no worse than red', () => {
  const red = indexTopology(twoRooms().build());
  const { topology: accepted } = accept(red);
  const { topology: green } = designAfter(red, bestRepair(red)!);
  expect(compareVerdicts(green, accepted).isWorse).toBe(true);
  expect(compareVerdicts(red.topology, accepted).isWorse).toBe(false);
});

it.each([
  ['keepalived in a public cloud', twoRooms().cluster({ environment: 'aws' })],
  [
    'a VIP without a health check',
    topology()
      .zones(2)
      .stacked(3)
      .loadBalancers(2)
      .vip('10.0.0.100', { check: 'none' })
      .oneSegment(),
  ],
  [
    'two rooms with a fault in a spare load balancer',
    topology()
      .zones(2)
      .stacked(3)
      .loadBalancers(3)
      .vip('10.0.0.100')
      .oneSegment()
      .with(({ components }) => {
        Object.assign(
          components.find(({ id }) => id === 'lb3')!,
          { faults: [{ kind: 'tls-twice', place: 'haproxy.cfg:1' }] },
        );
      }),
  ],
  ['an API that never works', topology().stacked(3).loadBalancers(2).unlinked()],
])('cannot accept %s', (_, design) => {
  const index = indexTopology(design.build());
  expect([judge(index).colour, lossAcceptanceOf(index)]).toEqual(['red', undefined]);
});

it('accepts the loss of a storage that is not redundant', () => {
  const design = twoRooms().with(({ hosts, failureDomains }) => {
    failureDomains.push({ id: 'san', kind: 'storage', name: 'san', redundant: false });
    for (const host of hosts) host.storage = 'san';
  });
  expect(lossAcceptanceOf(indexTopology(design.build()))?.losses).toContain('san');
});

it('names the zone of an accepted storage, which is fatal too', () => {
  const design = topology().zones(3).stacked(3).loadBalancers(2).vip('10.0.0.100').oneSegment();
  design.with(({ hosts, failureDomains }) => {
    const [{ id: parent } = { id: '' }] = failureDomains;
    failureDomains.push({ id: 'san', kind: 'storage', name: 'san', parent, redundant: false });
    for (const host of hosts) host.storage = 'san';
  });
  const { sentence } = survivalWithSettledLosses(accept(indexTopology(design.build())));
  expect(inEnglish(sentence)).toContain('but fails if san or zone-a is lost (risk accepted)');
});

it('has no note about a loss once the TCP check of RKE2 is waived', () => {
  const design = topology()
    .cluster({ installer: 'rke2' })
    .stacked(3)
    .loadBalancers(2, { healthCheck: 'tcp' })
    .vip('10.0.0.100')
    .with(({ checks }) =>
      checks.waivers.push({ rule: 'lb/tcp-check', severity: 'off', reason: 'Known' }),
    );
  const index = indexTopology(design.build());
  expect(judge(index).colour).toBe('green');
  expect(problemsOf(index).map(({ rule }) => rule)).not.toContain('failure-domain/fatal-loss');
});
