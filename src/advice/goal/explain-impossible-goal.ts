import {
  localizedTexts,
  message,
  type Message,
  type MessageData,
  type MessageValue,
  joinMessagesWith,
} from '../../design/model/message.ts';
import type { Survival, ZoneKind } from '../../design/model/requirements/survival-goal.ts';
import type { Goal } from './goal.ts';
import { sum } from './layout.ts';
import {
  goalParts,
  downtimeOfLayout,
  isGoalReachable,
  relaxedGoal,
  type GoalPart,
} from './possible.ts';
import { impossibleGoalRemedies, type Remedy } from './remedies.ts';
import { survivingLayouts } from './survivors.ts';
import {
  capitalNumberWord,
  lowercaseNumberWord,
  domainKindNoun,
} from '../../verdict/analysis/words.ts';

/** Why no design reaches a goal, and the smallest changes of the goal that help. */
export interface Impossible {
  /** A minimal set of constraints that conflict with each other. */
  readonly demands: readonly GoalPart[];
  readonly heading: Message;
  readonly reason: Message;
  readonly remedies: readonly Remedy[];
}

const texts = localizedTexts({
  none: 'No design can meet this goal',
  upToSeven: 'No design with up to seven etcd members can meet this goal',
  fewZones: '{Number} {zones} {count|is|are} not enough',
  fewHosts: '{Number} {count|host is|hosts are} not enough',
  minutes: 'Even the best design has {minutes} {count|minute|minutes} of downtime a year.',
  minutesWithin:
    'With at most {hosts} {most|host|hosts}, even the best design has {minutes} {count|minute|minutes} of downtime a year.',
  oneZone: 'All hosts are in one {zone}. If it fails, they all go down with it.',
  twoZones:
    'With two {zones}, one of them always has at least half of the etcd members. If that one fails, etcd loses quorum.',
  split:
    '{All} {zones} can be split into two groups of at most {size}. To survive the loss of either group, etcd would need a majority of its members in each, which is impossible.',
  hostTooOfThree:
    'Even with seven etcd members, losing one {zone} leaves only a bare majority in the other two. If one more host fails, etcd loses quorum.',
  hostToo:
    'With {all} {zones}, even a seven-member etcd cluster cannot survive the loss of {lost} {lostZones} plus another host.',
  voters:
    'A seven-member etcd cluster survives the loss of three hosts. More members make etcd slower, not safer.',
  need: 'To survive the loss of {losses}, etcd needs {voters} members on {voters} hosts, because {rest} must stay up for quorum. {limit}',
  allowed: 'Your limit is {number}.',
  room: 'You have room for only {number} of them.',
  share:
    'To keep quorum, no {zone} may have more than {share} of the members, so you have room for only {number} in total.',
  and: '{one} and {next}',
  hosts: 'any {number} {count|host|hosts}',
  zones: 'any {number} {zones}',
  another: 'another host at the same time',
});

/**
 * Explains why no design meets the goal, or returns undefined if one does. It drops each constraint
 * without which the goal is still impossible. The rest are the conflict.
 */
export function explainImpossibleGoal(goal: Goal): Impossible | undefined {
  if (isGoalReachable(goal)) return undefined;
  const given: GoalPart[] = [];
  for (const demand of goalParts) {
    if (!isGoalReachable(relaxedGoal(goal, [...given, demand]))) given.push(demand);
  }
  const core = goalParts.filter((demand) => !given.includes(demand));
  return {
    demands: core,
    heading: impossibleGoalHeading(goal, core),
    reason: impossibleGoalReason(relaxedGoal(goal, given), core),
    remedies: impossibleGoalRemedies(goal, core),
  };
}

function impossibleGoalHeading(
  { zones, kind, mostHosts }: Goal,
  core: readonly GoalPart[],
): Message {
  const isLimited = core.includes('minutes') || core.includes('room');
  const countData = (count: number): MessageData => ({
    Number: capitalNumberWord(count),
    count,
    zones: domainKindNoun(kind, count),
  });
  if (core.join() === 'zones') return message(texts.fewZones, countData(zones.length));
  return core.includes('mostHosts')
    ? message(texts.fewHosts, countData(mostHosts))
    : message(isLimited ? texts.none : texts.upToSeven);
}

function impossibleGoalReason(goal: Goal, core: readonly GoalPart[]): Message {
  const { survive, zones, kind } = goal;
  if (core.includes('minutes')) return downtimeReason(goal, core);
  const open = zones.filter(({ room }) => room > 0).length;
  if (core.includes('zones') && open <= 2 * survive.zones)
    return tooFewZonesReason(open, survive, kind);
  // Find the smallest design that survives the failures if hosts and downtime are unlimited.
  const [smallest] = survivingLayouts(relaxedGoal(goal, ['minutes', 'mostHosts', 'room']));
  if (smallest === undefined) {
    if (!survive.hostToo) return message(texts.voters);
    return open === 3
      ? message(texts.hostTooOfThree, { zone: domainKindNoun(kind) })
      : message(texts.hostToo, {
          all: lowercaseNumberWord(open),
          zones: domainKindNoun(kind, open),
          lost: lowercaseNumberWord(survive.zones),
          lostZones: domainKindNoun(kind, survive.zones),
        });
  }
  const voters = smallest.size.masters;
  return message(texts.need, {
    losses: describeDemandedFailures(survive, kind, core),
    voters: lowercaseNumberWord(voters),
    rest: lowercaseNumberWord((voters + 1) / 2),
    limit: hostLimitReason(goal, core, voters),
  });
}

function hostLimitReason(
  { survive, zones, kind, mostHosts }: Goal,
  core: readonly GoalPart[],
  voters: number,
): Message {
  if (core.includes('mostHosts')) {
    return message(texts.allowed, { number: lowercaseNumberWord(mostHosts) });
  }
  if (survive.zones === 0 || !core.includes('zones')) {
    return message(texts.room, { number: lowercaseNumberWord(sum(zones.map(({ room }) => room))) });
  }
  const share = (voters - 1) / 2 - (survive.hostToo ? 1 : 0);
  const room = sum(zones.map((zone) => Math.min(zone.room, share)));
  const data = {
    zone: domainKindNoun(kind),
    share: lowercaseNumberWord(share),
    number: lowercaseNumberWord(room),
  };
  return message(texts.share, data);
}

function describeDemandedFailures(
  { hosts, zones }: Survival,
  kind: ZoneKind,
  core: readonly GoalPart[],
): Message {
  const losses: Message[] = [];
  if (hosts > 0 && core.includes('hosts')) {
    losses.push(message(texts.hosts, { number: lowercaseNumberWord(hosts), count: hosts }));
  }
  if (core.includes('zones')) {
    losses.push(
      message(texts.zones, {
        number: lowercaseNumberWord(zones),
        zones: domainKindNoun(kind, zones),
      }),
    );
  }
  if (core.includes('hostToo')) losses.push(message(texts.another));
  return joinMessagesWith(texts.and, losses);
}

function downtimeReason(goal: Goal, core: readonly GoalPart[]): Message {
  const least = Math.min(
    ...[...survivingLayouts(goal)].map(
      ({ layout }) => downtimeOfLayout(goal, layout)?.minutesPerYear ?? Infinity,
    ),
  );
  // Round up to a tenth below 10 minutes. Otherwise 1.3 would be “two minutes” here, but “about 1
  // minute” elsewhere.
  const count = least < 10 ? Math.ceil(least * 10) / 10 : Math.ceil(least);
  const minutes: MessageValue = lowercaseNumberWord(count);
  if (!core.includes('mostHosts')) return message(texts.minutes, { minutes, count });
  const { mostHosts: most } = goal;
  return message(texts.minutesWithin, { hosts: lowercaseNumberWord(most), most, minutes, count });
}

function tooFewZonesReason(zones: number, survive: Survival, kind: ZoneKind): Message {
  if (zones <= 1) return message(texts.oneZone, { zone: domainKindNoun(kind) });
  if (zones === 2) return message(texts.twoZones, { zones: domainKindNoun(kind, 2) });
  return message(texts.split, {
    All: capitalNumberWord(zones),
    zones: domainKindNoun(kind, zones),
    size: lowercaseNumberWord(survive.zones),
  });
}
