import { localizedTexts, message, type Message } from '../../design/model/message.ts';
import { mostGoalZones, defaultGoalZoneName, type Goal } from './goal.ts';
import { hostTotal, sum } from './layout.ts';
import { downtimeOfLayout, isGoalReachable, relaxedGoal, type GoalPart } from './possible.ts';
import { survivingLayouts } from './survivors.ts';
import { lowercaseNumberWord, domainKindNoun } from '../../verdict/analysis/words.ts';

/** A change that makes an impossible goal reachable. */
export interface Remedy {
  readonly label: Message;
  /** The changed goal. Absent for advice that a `Goal` cannot express, such as two clusters. */
  readonly goal?: Goal;
}

const texts = localizedTexts({
  zone: 'Add a {zone} with one host',
  clusters: 'Build a cluster in each {zone} instead of one across both',
  allow: 'Allow {number} {count|host|hosts}',
  provide: 'Provide {number} {count|host|hosts}',
  provideAround: 'Provide {number} {count|host|hosts}, spread across more {zones}',
  minutes: 'Accept {number} {count|minute|minutes} of downtime a year',
  noHostToo: 'Do not require surviving a host failure while a {zone} is down',
  hosts: 'Survive the loss of any {number} {count|host|hosts} instead of {before}',
  zones: 'Survive the loss of any {number} {zones} instead of {before}',
  noZone: 'Accept that losing a {zone} takes the API down',
  smallVoter: 'Add a small third host for a third etcd member (it needs a fast disk)',
  oneMaster:
    'Run one master and copy its snapshots to the other host (losing the master takes the API down, and a restore loses the latest changes)',
  mainZone:
    'Keep most etcd members in one {zone} and snapshots in the other (if the one with the members is lost, the API is down until you rebuild etcd manually)',
});

/**
 * Returns the ways to make an impossible goal reachable, each by relaxing one constraint. `core`
 * lists the conflicting constraints.
 */
export function impossibleGoalRemedies(goal: Goal, core: readonly GoalPart[]): readonly Remedy[] {
  const isPair = goal.zones.length === 2 && goal.survive.zones === 1;
  const clusters = message(texts.clusters, { zone: domainKindNoun(goal.kind) });
  const remedies: readonly (Remedy | undefined)[] = [
    // Do not suggest another zone just to meet the downtime limit.
    core.includes('minutes') ? undefined : addZoneRemedy(goal),
    isPair ? { label: clusters } : undefined,
    moreHostsRemedy(goal),
    moreDowntimeRemedy(goal),
    ...lowerToleranceRemedies(goal),
    ...adviceForTwoHostsOrZones(goal, isPair).map((label) => ({ label })),
  ];
  return remedies
    .filter((remedy) => remedy !== undefined)
    .filter(({ goal: changed }) => changed === undefined || isGoalReachable(changed));
}

/**
 * Returns advice for users with only two hosts or two zones: the best possible setup, and its
 * drawback.
 */
function adviceForTwoHostsOrZones(
  { zones, kind, mostHosts, survive }: Goal,
  hasTwoZones: boolean,
): Message[] {
  const hosts = Math.min(mostHosts, sum(zones.map(({ room }) => room)));
  if (hosts === 2 && survive.hosts <= 1)
    return [message(texts.smallVoter), message(texts.oneMaster)];
  return hasTwoZones && hosts > 2 ? [message(texts.mainZone, { zone: domainKindNoun(kind) })] : [];
}

function addZoneRemedy(goal: Goal): Remedy | undefined {
  const { kind, zones } = goal;
  if (zones.length >= mostGoalZones) return undefined;
  const names = new Set(zones.map(({ name }) => name));
  const free = Array.from({ length: zones.length + 1 }, (_, at) => defaultGoalZoneName(kind, at));
  const name = free.findLast((each) => !names.has(each)) ?? defaultGoalZoneName(kind, zones.length);
  return {
    label: message(texts.zone, { zone: domainKindNoun(kind) }),
    goal: { ...goal, zones: [...zones, { name, room: 1 }] },
  };
}

function moreHostsRemedy(goal: Goal): Remedy | undefined {
  const wide = relaxedGoal(goal, ['minutes', 'mostHosts', 'room']);
  const [smallest] = survivingLayouts(wide);
  if (smallest === undefined) return undefined;
  const count = hostTotal(smallest.size);
  const data = { number: lowercaseNumberWord(count), count, zones: domainKindNoun(goal.kind, 2) };
  const allowed = { ...goal, mostHosts: Math.max(count, goal.mostHosts) };
  if (isGoalReachable(allowed)) return { label: message(texts.allow, data), goal: allowed };
  const text = goal.zones.length > 1 ? texts.provideAround : texts.provide;
  return { label: message(text, data), goal: { ...allowed, zones: wide.zones } };
}

function moreDowntimeRemedy(goal: Goal): Remedy | undefined {
  const [smallest] = survivingLayouts(relaxedGoal(goal, ['minutes']));
  if (goal.mostMinutes === Infinity || smallest === undefined) return undefined;
  const count = Math.ceil(downtimeOfLayout(goal, smallest.layout)?.minutesPerYear ?? Infinity);
  return {
    label: message(texts.minutes, { number: lowercaseNumberWord(count), count }),
    goal: { ...goal, mostMinutes: count },
  };
}

function* lowerToleranceRemedies(goal: Goal): Generator<Remedy> {
  const { survive, kind } = goal;
  const zone = domainKindNoun(kind);
  const goalSurviving = (changed: Partial<Goal['survive']>): Goal => ({
    ...goal,
    survive: { ...survive, ...changed },
  });
  if (survive.hostToo) {
    yield { label: message(texts.noHostToo, { zone }), goal: goalSurviving({ hostToo: false }) };
  }
  if (survive.hosts > 1) {
    const count = survive.hosts - 1;
    const data = {
      number: lowercaseNumberWord(count),
      count,
      before: lowercaseNumberWord(survive.hosts),
    };
    yield { label: message(texts.hosts, data), goal: goalSurviving({ hosts: count }) };
  }
  if (survive.zones === 0) return;
  const count = survive.zones - 1;
  const data = {
    number: lowercaseNumberWord(count),
    zones: domainKindNoun(kind, count),
    before: lowercaseNumberWord(survive.zones),
  };
  yield {
    label: count === 0 ? message(texts.noZone, { zone }) : message(texts.zones, data),
    goal: goalSurviving({ zones: count, hostToo: count > 0 && survive.hostToo }),
  };
}
