import { describe, expect, it } from 'vitest';
import { describeDemandedSurvival } from '../../verdict/analysis/describe-demand.ts';
import { runDiagnostics } from '../../verdict/diagnostics/run.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { renderMessage, type Message } from '../../design/model/message.ts';
import { chooseDesigns } from './choose.ts';
import {
  describeDowntime,
  hostsNeededHeading,
  notesForAllChoices,
  whenToChooseText,
  goalChoiceTitle,
  etcdLatencyWarning,
} from './describe.ts';
import type { Survival } from '../../design/model/requirements/survival-goal.ts';
import { usualGoal, type Goal, type GoalZone } from './goal.ts';
import { sum, type GoalLayout } from './layout.ts';
import { explainImpossibleGoal } from './explain-impossible-goal.ts';

const inEnglish = (told: Message): string => renderMessage(told, 'en');
const zonesWithRoom = (name: string, ...room: number[]): readonly GoalZone[] =>
  room.map((n, at) => ({ name: `${name}-${'abcde'[at]}`, room: n }));
const surviveHosts = (n: number): Survival => ({ hosts: n, zones: 0, hostToo: false });
const existingHosts = (...names: string[]): Pick<GoalZone, 'room' | 'hosts'> => ({
  room: names.length,
  hosts: names.map((name) => ({ name, addresses: [] })),
});
const upgrade: Survival = { hosts: 1, zones: 1, hostToo: true };

interface Case {
  readonly asks: string;
  readonly goal: Partial<Goal>;
  /** Hosts by zone and role, what the design survives, and its downtime. */
  readonly designs?: readonly string[];
  readonly reason?: string;
  readonly remedies?: readonly string[];
}

const threeZones = [
  '1+1+1 kube-vip: Survives the loss of any one host or zone, About 2 minutes of downtime a year',
  '1+1+1 on-masters: Survives the loss of any one host or zone, About 2 minutes of downtime a year',
  '1+1+1 own-hosts 1+1+0: Survives the loss of any one host or zone, About 3 minutes of downtime a year',
  '2+2+1 kube-vip: Survives the loss of any two hosts or one zone, About 1 minute of downtime a year',
];
const outside = [
  '1+1+1 outside: Survives the loss of any one host or zone, Downtime not measured',
  '2+2+1 outside: Survives the loss of any two hosts or one zone, Downtime not measured',
];

const cases: readonly Case[] = [
  {
    asks: 'three zones, any one may fail, at most nine hosts, ten minutes down a year',
    goal: { mostMinutes: 10 },
    designs: threeZones,
  },
  {
    asks: 'a small company with three servers in one room, any one may fail',
    goal: { zones: zonesWithRoom('room', 3), survive: surviveHosts(1), mostHosts: 3, nodes: 10 },
    designs: [
      '3 kube-vip: Survives the loss of any one host, Under 1 minute of downtime a year, excluding zone failures',
      '3 on-masters: Survives the loss of any one host, Under 1 minute of downtime a year, excluding zone failures',
    ],
  },
  {
    asks: 'two data centres only, either may fail',
    goal: { zones: zonesWithRoom('dc', 5, 5), mostHosts: 10 },
    reason:
      'With two zones, one of them always has at least half of the etcd members. If that one fails, etcd loses quorum.',
    remedies: [
      'Add a zone with one host',
      'Build a cluster in each zone instead of one across both',
      'Accept that losing a zone takes the API down',
      'Keep most etcd members in one zone and snapshots in the other (if the one with the members is lost, the API is down until you rebuild etcd manually)',
    ],
  },
  {
    asks: 'two data centres and a small host in a third place',
    goal: { zones: [...zonesWithRoom('dc', 4, 4), { name: 'witness', room: 1 }], roundTrip: 3 },
    designs: threeZones,
  },
  {
    asks: 'an edge site with one server',
    goal: { zones: zonesWithRoom('site', 1), survive: surviveHosts(0), mostHosts: 1, nodes: 1 },
    designs: [
      '1 direct: Tolerates no failures, About 7 hours of downtime a year, excluding zone failures',
    ],
  },
  {
    asks: 'a bank with three regions 20 ms apart, any one region and any two hosts may fail',
    goal: {
      kind: 'region',
      zones: zonesWithRoom('region', 5, 5, 5),
      survive: { hosts: 2, zones: 1, hostToo: false },
      mostHosts: 15,
      roundTrip: 20,
      sharedNetwork: false,
    },
    designs: [
      '2+2+1 dns: Survives the loss of any two hosts or one region, Downtime not measured',
      '2+2+1 node-proxy: Survives the loss of any two hosts or one region, Downtime not measured',
      '2+2+1 dns-checked: Survives the loss of any two hosts or one region, Downtime not measured',
      '2+2+1 outside: Survives the loss of any two hosts or one region, Downtime not measured',
    ],
  },
  { asks: 'AWS, three zones, any one may fail', goal: { environment: 'aws' }, designs: outside },
  {
    asks: 'the same, at most ten minutes of downtime a year',
    goal: { environment: 'aws', mostMinutes: 10 },
    designs: outside,
  },
  {
    asks: 'five racks, any one may fail, and a host more during an upgrade',
    goal: {
      kind: 'rack',
      zones: zonesWithRoom('rack', 4, 4, 4, 4, 4),
      survive: upgrade,
      roundTrip: 0.2,
    },
    designs: [
      '1+1+1+1+1 kube-vip: Survives the loss of any two hosts or racks, Under 1 minute of downtime a year, excluding zone failures',
      '1+1+1+1+1 on-masters: Survives the loss of any two hosts or racks, Under 1 minute of downtime a year, excluding zone failures',
      '1+1+1+1+1 own-hosts 1+1+1+0+0: Survives the loss of any two hosts or racks, Under 1 minute of downtime a year, excluding zone failures',
    ],
  },
  {
    asks: 'seven hosts that exist in three towns, any town may fail',
    goal: {
      zones: [
        { name: 'berlin', ...existingHosts('ber-01', 'ber-02', 'ber-03', 'ber-04') },
        { name: 'potsdam', ...existingHosts('pot-01', 'pot-02') },
        { name: 'leipzig', ...existingHosts('lej-01') },
      ],
      mostHosts: 7,
      roundTrip: 4,
    },
    designs: threeZones,
  },
  {
    asks: 'three zones, any one may fail, and a host more during an upgrade',
    goal: { mostHosts: 15, survive: upgrade },
    reason:
      'Even with seven etcd members, losing one zone leaves only a bare majority in the other two. If one more host fails, etcd loses quorum.',
    remedies: [
      'Add a zone with one host',
      'Do not require surviving a host failure while a zone is down',
      'Accept that losing a zone takes the API down',
    ],
  },
  {
    asks: '2,000 nodes in three zones',
    goal: { nodes: 2000, mostHosts: 15 },
    designs: [
      '1+1+1 on-masters, etcd 1+1+1: Survives the loss of any one host or zone, About 2 minutes of downtime a year',
      '1+1+1 on-masters: Survives the loss of any one host or zone, About 2 minutes of downtime a year',
      '1+1+1 own-hosts 1+1+0: Survives the loss of any one host or zone, About 3 minutes of downtime a year',
      '2+2+1 on-masters: Survives the loss of any two hosts or one zone, About 1 minute of downtime a year',
    ],
  },
  {
    asks: 'three zones with a network each',
    goal: { sharedNetwork: false },
    designs: [
      '1+1+1 dns: Survives the loss of any one host or zone, About 3 minutes of downtime a year',
      '1+1+1 node-proxy: Survives the loss of any one host or zone, About 2 minutes of downtime a year',
      '2+2+1 node-proxy: Survives the loss of any two hosts or one zone, About 1 minute of downtime a year',
      '1+1+1 dns-checked: Survives the loss of any one host or zone, About 2 minutes of downtime a year',
      '1+1+1 outside: Survives the loss of any one host or zone, Downtime not measured',
    ],
  },
  {
    asks: 'only two machines',
    goal: { zones: zonesWithRoom('room', 2), survive: surviveHosts(1), mostHosts: 2 },
    reason:
      'To survive the loss of any one host, etcd needs three members on three hosts, because two must stay up for quorum. You have room for only two of them.',
    remedies: [
      'Provide three hosts',
      'Add a small third host for a third etcd member (it needs a fast disk)',
      'Run one master and copy its snapshots to the other host (losing the master takes the API down, and a restore loses the latest changes)',
    ],
  },
  {
    asks: 'four hosts in one room, any two may fail',
    goal: { zones: zonesWithRoom('room', 4), survive: surviveHosts(2), mostHosts: 4 },
    reason:
      'To survive the loss of any two hosts, etcd needs five members on five hosts, because three must stay up for quorum. You have room for only four of them.',
    remedies: ['Provide five hosts', 'Survive the loss of any one host instead of two'],
  },
  {
    asks: 'three zones, any two may fail',
    goal: { survive: { hosts: 1, zones: 2, hostToo: false }, mostHosts: 15 },
    reason:
      'Three zones can be split into two groups of at most two. To survive the loss of either group, etcd would need a majority of its members in each, which is impossible.',
    remedies: ['Survive the loss of any one zone instead of two'],
  },
  {
    asks: 'zones with room for six, one and one hosts, any zone and any two hosts may fail',
    goal: {
      zones: zonesWithRoom('zone', 6, 1, 1),
      survive: { hosts: 2, zones: 1, hostToo: false },
    },
    reason:
      'To survive the loss of any two hosts and any one zone, etcd needs five members on five hosts, because three must stay up for quorum. To keep quorum, no zone may have more than two of the members, so you have room for only four in total.',
    remedies: [
      'Add a zone with one host',
      'Provide five hosts, spread across more zones',
      'Survive the loss of any one host instead of two',
      'Accept that losing a zone takes the API down',
    ],
  },
];

function layoutText({ front, masters, etcd, balancers }: GoalLayout): string {
  const own = front === 'own-hosts' ? ` ${balancers.join('+')}` : '';
  return `${masters.join('+')} ${front}${own}${sum(etcd) > 0 ? `, etcd ${etcd.join('+')}` : ''}`;
}

describe('the answer to', () => {
  it.each(cases)('$asks', ({ goal: special, designs = [], reason, remedies }) => {
    const goal = { ...usualGoal, ...special };
    const choices = chooseDesigns(goal);
    const answers = choices.map(
      (choice) =>
        `${layoutText(choice.layout)}: ${inEnglish(describeDemandedSurvival(choice.survives, goal.kind))}, ${inEnglish(describeDowntime(choice))}`,
    );
    expect(answers).toEqual(designs);
    const impossible = choices.length === 0 ? explainImpossibleGoal(goal) : undefined;
    expect(impossible && inEnglish(impossible.reason)).toBe(reason);
    expect(impossible?.remedies.map(({ label }) => inEnglish(label))).toEqual(remedies);
    const changed = impossible?.remedies.flatMap((remedy) => remedy.goal ?? []) ?? [];
    expect(changed.filter((each) => chooseDesigns(each).length === 0)).toEqual([]);
  });
});

it('has no problems, except those that were asked for', () => {
  const accepted = ['control-plane/single-master', 'etcd/single-member', 'etcd/multi-region'];
  for (const environment of ['on-premises', 'aws', 'gcp', 'azure', 'alibaba', 'tencent'] as const) {
    for (const { goal } of cases) {
      for (const { design } of chooseDesigns({ ...usualGoal, ...goal, environment })) {
        const diagnostics = runDiagnostics(indexTopology(design));
        const serious = diagnostics.filter(({ severity }) => severity !== 'info');
        // Alibaba's load balancer needs two zones, which a goal with one site or racks lacks.
        const lacksZones = environment === 'alibaba' && (goal.zones?.length === 1 || goal.kind);
        const asked = lacksZones ? ['failure-domain/one-zone', 'lb/cloud-limits'] : [];
        expect(serious.filter(({ rule }) => ![...accepted, ...asked].includes(rule))).toEqual([]);
      }
    }
  }
});

it('uses hosts that exist, in each zone', () => {
  const { goal } = cases.find(({ asks }) => asks.startsWith('seven hosts'))!;
  const [recommended] = chooseDesigns({ ...usualGoal, ...goal });
  expect(recommended!.design.hosts.map(({ name }) => name)).toEqual(['ber-01', 'pot-01', 'lej-01']);
});

it('keeps addresses, and invents none', () => {
  const towns = ['berlin', 'potsdam', 'leipzig'].map((name, at) => ({
    name,
    room: 1,
    hosts: [{ name: `${name}-1`, addresses: [`10.4.${at}.7`] }],
  }));
  const [recommended] = chooseDesigns({ ...usualGoal, zones: towns, sharedNetwork: true });
  const { hosts: used, network, endpoints, checks } = recommended!.design;
  expect(used.map(({ addresses }) => addresses)).toEqual([
    ['10.4.0.7'],
    ['10.4.1.7'],
    ['10.4.2.7'],
  ]);
  expect(network.hostSubnets).toEqual([]);
  expect(endpoints[0]).toMatchObject({ kind: 'kube-vip', address: '' });
  expect(checks.unknown).toEqual([{ fact: 'vip-address', element: 'vip-1' }]);
  const [separate] = chooseDesigns({ ...usualGoal, zones: towns, sharedNetwork: false });
  expect(separate!.design.network.hostSubnets).toEqual([]);
  expect(separate!.design.failureDomains.map(({ segment }) => segment)).toEqual([
    'net-1',
    'net-2',
    'net-3',
  ]);
});

it('says what is equal in all designs once, and why to choose each', () => {
  const choices = chooseDesigns(usualGoal);
  expect(inEnglish(hostsNeededHeading(choices[0]!))).toBe('Three hosts are enough');
  expect(choices.map((choice) => inEnglish(goalChoiceTitle(choice, choices)))).toEqual([
    'Three hosts, kube-vip',
    'Three hosts, HAProxy on the masters',
    'Five hosts, separate load balancers',
    'Five hosts, kube-vip',
  ]);
  expect(
    new Set(choices.map((choice) => inEnglish(whenToChooseText(choice, usualGoal, choices)))).size,
  ).toBe(4);
  expect(notesForAllChoices(usualGoal, choices).map(inEnglish)[0]).toBe(
    'While a zone is down, one more host failure could take the API down.',
  );
  expect(etcdLatencyWarning(usualGoal)).toBeUndefined();
});

it('says first what a write costs across regions', () => {
  expect(inEnglish(etcdLatencyWarning({ ...usualGoal, kind: 'region', roundTrip: 20 })!)).toBe(
    'Each etcd write waits 20 ms for another region. Most teams run a separate cluster in each region.',
  );
});

it('recommends no design with a warning or a note on size if another has none', () => {
  const [best, ...others] = chooseDesigns({ ...usualGoal, nodes: 2000 });
  expect(best?.problems).toEqual([]);
  expect(others[0]).toMatchObject({
    offers: ['fewer'],
    problems: [{ rule: 'sizing/stacked-large' }],
  });
});

it('recommends one host if nothing must be survived', () => {
  expect(chooseDesigns({ ...usualGoal, survive: surviveHosts(0) })[0]?.hosts).toBe(1);
});

it.each([
  ['zones that are far apart', { roundTrip: 150 }, 'etcd/rtt-too-high', 0],
  ['a proxy on each node', { sharedNetwork: false }, 'lb/outside-clients', 1],
])('shows what remains with %s', (_, special, rule, at) => {
  expect(chooseDesigns({ ...usualGoal, ...special })[at]?.problems).toContainEqual(
    expect.objectContaining({ rule }),
  );
});

it('uses the load balancer of the company, and says what it does not know of it', () => {
  const [best] = chooseDesigns({ ...usualGoal, ownBalancer: true });
  expect(inEnglish(best!.verdict.sentence)).toMatch(/, if the “api” devices do not share a zone$/);
});
