import { describe, expect, it } from 'vitest';
import type { Command } from '../../design/commands/command.ts';
import { indexTopology, type TopologyIndex } from '../../design/graph/topology-index.ts';
import { fatalLossRule, isAcceptance } from '../../design/model/requirements/waivers.ts';
import { message } from '../../design/model/message.ts';
import { inEnglish } from '../../testing/verdict/tell-scenario.ts';
import { topology, type TopologyBuilder } from '../../testing/topology-builder.ts';
import { lossAcceptanceOf } from '../../advice/accept-loss.ts';
import { compareVerdicts } from '../../advice/consequences.ts';
import {
  endNeedlessAcceptances,
  withoutNeedlessAcceptances,
} from '../../advice/end-acceptances.ts';
import { designAfter } from '../../advice/next-changes.ts';
import { problemsOf } from '../diagnostics/run.ts';
import { waiveCommand } from '../diagnostics/waive.ts';
import { judge } from './judge.ts';

const cluster = (zones: number, balancers: number, masters = 3) =>
  topology().zones(zones).stacked(masters).loadBalancers(balancers).vip('10.0.0.100').oneSegment();
const withGoal = (design: TopologyBuilder, hosts: number, zones: number, hostToo = false) =>
  design.with(({ checks }) => void (checks.goal = { hosts, zones, hostToo }));

function accepted(design: TopologyBuilder): TopologyIndex {
  const index = indexTopology(design.build());
  return designAfter(index, lossAcceptanceOf(index)!);
}

const after = (index: TopologyIndex, ...commands: Command[]) => designAfter(index, { commands });
const move = (host: string, failureDomain: string | null): Command => ({
  type: 'move-host',
  host,
  failureDomain,
});
const said = (index: TopologyIndex): string =>
  `${judge(index).colour ?? 'none'}: ${inEnglish(judge(index).sentence)}`;

it('shows the new error of a lab that has grown', () => {
  const lab = accepted(topology().cluster({ endpoint: '' }).stacked(1));
  const master: Command = {
    type: 'add-component',
    kind: 'control-plane',
    target: {},
    withEtcd: true,
  };
  expect([said(lab), said(after(lab, master, master))]).toEqual([
    'none: Fails if master-1 is lost (risk accepted)',
    'amber: Design error: No load balancer',
  ]);
});

it('keeps the goal, and with it the warning of a missing backup', () => {
  const index = accepted(
    cluster(3, 1).with(({ etcdClusters }) => void delete etcdClusters[0]!.backupTarget),
  );
  expect(index.topology.checks).toMatchObject({ profile: 'production' });
  expect(problemsOf(index).map(({ rule }) => rule)).toContain('etcd/no-backup');
});

it('blames the zone, and not the accepted load balancer in it, once the zone has the quorum', () => {
  const index = accepted(cluster(3, 1));
  const moved = after(index, move('host-m2', 'zone-a'));
  expect(said(moved)).toBe('red: Fails if zone-a is lost: etcd loses quorum (1 of 3 members left)');
  expect(compareVerdicts(index.topology, moved.topology).isWorse).toBe(true);
});

it('is worse if another room becomes fatal instead of the accepted one', () => {
  const index = accepted(cluster(2, 2));
  const swapped = after(index, move('host-m3', 'zone-b'));
  expect(said(swapped)).toMatch(/^red: Fails if zone-b is lost/);
  expect(compareVerdicts(index.topology, swapped.topology).isWorse).toBe(true);
});

it('keeps the acceptance of a room that is still fatal, and ends that of one which is not', () => {
  const acceptedAfter = (...commands: Command[]) => {
    const edited = after(accepted(cluster(2, 2)), ...commands);
    const renewed = designAfter(edited, lossAcceptanceOf(edited)!);
    return withoutNeedlessAcceptances(renewed).checks.waivers.map(({ element }) => element);
  };
  expect(acceptedAfter(move('host-m3', 'zone-b'))).toEqual(['zone-b']);
  const hypervisor = 'hypervisor-1';
  expect(
    acceptedAfter(
      { type: 'add-failure-domain', kind: 'hypervisor', parent: 'zone-a' },
      move('host-m1', hypervisor),
      move('host-m3', hypervisor),
    ),
  ).toEqual(['zone-a', hypervisor]);
});

it('keeps what it covers when the reason changes', () => {
  const index = accepted(cluster(2, 2));
  const waiver = {
    rule: fatalLossRule,
    element: 'zone-a',
    severity: 'off',
    reason: 'New',
  } as const;
  const edited = after(index, waiveCommand(index.topology, waiver, message({ en: 'Title' }), []));
  const covers = ['etcd/two-zones', 'failure-domain/zone-not-survived'];
  expect(edited.topology.checks.waivers).toEqual([{ ...waiver, covers }]);
});

describe('the goal beside an accepted loss', () => {
  it.each([
    [
      'a host has no zone',
      after(accepted(cluster(3, 1).profile('multi-zone')), move('host-m3', null)),
      'amber: Fails if lb-1 is lost (risk accepted). Misses its goal as long as the zone of master-3 is unknown',
    ],
    [
      'a host must be survived with the other zone',
      accepted(withGoal(cluster(2, 2), 1, 1, true)),
      'amber: Survives the loss of any one host, but fails if zone-a is lost (risk accepted). Misses its goal: fails if zone-b and master-1 are lost',
    ],
    [
      'two other hosts are fatal',
      accepted(withGoal(cluster(0, 1), 2, 0)),
      'amber: Fails if lb-1 is lost (risk accepted). Misses its goal: fails if master-1 and master-2 are lost',
    ],
    [
      'only the accepted host breaks it',
      accepted(withGoal(cluster(0, 1, 5), 2, 0)),
      'none: Fails if lb-1 is lost (risk accepted)',
    ],
  ])('if %s', (_, index, sentence) => {
    expect(said(index)).toBe(sentence);
  });
});

it.each([
  ['a repair', true, move('host-m3', 'zone-c')],
  ['a red verdict', false, move('host-m3', 'zone-b')],
  ['a master without a zone', false, move('host-m3', null)],
  ['a sketch', false, { type: 'remove', ids: ['m1', 'm2', 'm3'] } satisfies Command],
])('after %s, the acceptance ends: %s', (_, ends, command) => {
  const edited = after(accepted(cluster(2, 2).zones(1)), command);
  const { waivers } = after(edited, ...endNeedlessAcceptances(edited)).topology.checks;
  expect(waivers.some(isAcceptance)).toBe(!ends);
});
