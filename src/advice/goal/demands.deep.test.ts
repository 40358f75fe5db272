import { expect, it } from 'vitest';
import { renderMessage, type Message } from '../../design/model/message.ts';
import { solveGoal } from './answer.ts';
import { describeHostRoles } from './describe-hosts.ts';
import { describeNeeds } from '../../verdict/statement/statement.ts';
import {
  goalChoiceTitle,
  describePrerequisite,
  describeDowntime,
  etcdLatencyWarning,
  describeGoalLayout,
} from './describe.ts';
import { usualGoal, zonesNamed, type Goal } from './goal.ts';

const inEnglish = (text: Message | undefined): string => (text ? renderMessage(text, 'en') : '');
const anyHost = { hosts: 1, zones: 0, hostToo: false };
const oneSite = { zones: zonesNamed(['room']), survive: anyHost };
const zonesWithRoom = (...rooms: number[]) => rooms.map((room, at) => ({ name: `dc-${at}`, room }));

/**
 * Returns the visible text of the answer to a goal: the heading, then the first design or why there
 * is none.
 */
function answerText(special: Partial<Goal>): string {
  const goal = { ...usualGoal, ...special };
  const { heading, impossible, choices } = solveGoal(goal);
  const titles = choices.map((choice) => inEnglish(goalChoiceTitle(choice, choices)));
  expect(new Set(titles).size).toBe(choices.length);
  const card = choices
    .slice(0, 1)
    .flatMap((best) => [
      describeGoalLayout(best.layout, goal),
      best.verdict.sentence,
      describeDowntime(best),
      describePrerequisite(best),
      describeNeeds(best.verdict),
      ...best.problems.map(({ text }) => text),
      ...describeHostRoles(best, goal),
    ]);
  return [heading, etcdLatencyWarning(goal), impossible?.reason, ...card].map(inEnglish).join('\n');
}

it.each<[string, Partial<Goal>, readonly (string | RegExp)[]]>([
  ['one site', oneSite, ['Three hosts are enough', 'kube-vip', 'excluding zone failures']],
  ['two zones', { zones: zonesWithRoom(5, 5) }, ['Two zones are not enough', 'etcd loses quorum']],
  ['at most two hosts', { ...oneSite, mostHosts: 2 }, ['Two hosts are not enough']],
  [
    'a zone and a host of three zones',
    { survive: { hosts: 1, zones: 1, hostToo: true }, mostHosts: 15 },
    ['No design with up to seven etcd members'],
  ],
  ['another cloud', { environment: 'other' }, ['behind a cloud load balancer']],
  [
    'zones of a cloud',
    { zones: ['a', 'b', 'c'].map((letter) => ({ name: `eu-west-1${letter}`, room: 5 })) },
    ['behind a cloud load balancer', 'Select that cloud as the environment'],
  ],
  ['AWS', { environment: 'aws' }, ['Three masters behind a cloud load balancer']],
  [
    'five hosts that exist',
    {
      survive: anyHost,
      zones: [
        { name: 'room', room: 5, hosts: [...'abcde'].map((name) => ({ name, addresses: [] })) },
      ],
    },
    ['Masters: a, b, c', 'Not needed: d, e'],
  ],
  [
    'three named data centres',
    { zones: zonesNamed(['FRA-1', 'FRA-2', 'MUC']) },
    ['Needs one VLAN across FRA-1, FRA-2 and MUC, and independent links between'],
  ],
  [
    '400 nodes in zones with their own networks',
    { zones: zonesWithRoom(4, 4, 1), sharedNetwork: false, nodes: 400 },
    ['two load balancers that share a DNS name'],
  ],
  ['2,000 nodes', { nodes: 2000 }, ['Six hosts are enough\n', 'etcd runs on three separate hosts']],
  [
    '150 ms between zones',
    { roundTrip: 150 },
    ['but there is still a problem', 'a separate cluster in each'],
  ],
  ['8 ms between zones', { roundTrip: 8 }, ['are enough\n', 'waits 8 ms for another zone.\n']],
  [
    'two hosts or a zone, and one minute a year',
    { survive: { hosts: 2, zones: 1, hostToo: false }, mostMinutes: 1 },
    [/Even the best design has 1\.[0-5] minutes of downtime a year/],
  ],
  [
    'a bank with its own load balancer',
    { survive: { hosts: 2, zones: 1, hostToo: false }, sharedNetwork: false, ownBalancer: true },
    ['Five masters behind a load balancer outside the cluster', 'devices do not share a'],
  ],
])('answers the demand: %s', (_, goal, expected) => {
  const answer = answerText(goal);
  for (const part of expected) expect(answer).toMatch(part);
});
