/** How long requests fail after a loss that a design survives, for comparing designs. */
import { hostsOf } from '../design/graph/domains.ts';
import type { TopologyIndex } from '../design/graph/topology-index.ts';
import { devicesIn } from '../design/model/load-balancing/devices.ts';
import { localizedTexts, message, type Message } from '../design/model/message.ts';
import { sameValue } from '../design/model/utils/same-value.ts';
import { colourOfStates } from '../verdict/analysis/colour-of-states.ts';
import { explainScenarioOutcome } from '../verdict/analysis/scenario/explain-scenario.ts';
import { recoveryTimeOf, type Recovery } from '../verdict/analysis/scenario/tell-failure.ts';
import { failureModelOf } from '../verdict/analysis/structure/failure-model.ts';
import { withLikelyAnswers } from '../verdict/statement/likely-answers.ts';
import { hasEventOutcomes, sitesInUse } from './events.ts';

const texts = localizedTexts({
  host: 'Failover time, one host',
  device: 'Failover time, one host or device',
  site: 'Failover time, one site',
  known: 'Up to {time} s',
  partlyKnown: 'Up to {time} s, plus an unknown time',
  atOnce: 'No interruption',
  some: '{time} (if the API stays up)',
  none: 'No failover',
  unknown: { en: 'Not known', as: 'outcome' },
});

/** More hosts of one role, or more sites, are not tried, as in What if. */
const mostCandidates = 12;

export interface FailoverCell {
  readonly text: Message;
  /** That of the slowest loss that the design survives. Absent if it survives none. */
  readonly time?: { readonly seconds: number; readonly isExact: boolean };
}

/** Plain data, so that a Web Worker can send it. */
export interface FailoverRow {
  readonly name: Message;
  readonly cells: readonly FailoverCell[];
}

/** The rows for the loss of a host and of a site. A row is omitted unless two designs differ in it. */
export function failoverRows(designs: readonly TopologyIndex[]): FailoverRow[] {
  const hasDevices = designs.some(({ topology }) => devicesIn(topology).size > 0);
  const kinds = [
    [hasDevices ? texts.device : texts.host, hostAndDeviceIds],
    [texts.site, siteIds],
  ] as const;
  return kinds.flatMap(([name, idsOf]) => {
    const cells = designs.map((index): FailoverCell => {
      if (!hasEventOutcomes(index)) return { text: message(texts.unknown) };
      const likely = withLikelyAnswers(index);
      return failoverAfter(likely, idsOf(likely));
    });
    const [first, ...others] = cells.flatMap(({ time }) => time ?? []);
    return others.some((each) => !sameValue(each, first)) ? { name: message(name), cells } : [];
  });
}

function hostAndDeviceIds(index: TopologyIndex): string[] {
  const groups = [
    ...[index.loadBalancers, index.controlPlanes, index.etcdMembers].map((role) =>
      hostsOf(index, role),
    ),
    [...devicesIn(index.topology).values()],
  ];
  return [...new Set(groups.flatMap((each) => each.slice(0, mostCandidates).map(({ id }) => id)))];
}

const siteIds = (index: TopologyIndex): string[] =>
  sitesInUse(index)
    .map(({ id }) => id)
    .filter((id) => failureModelOf(index).units.matters.has(id))
    .slice(0, mostCandidates);

function failoverAfter(index: TopologyIndex, ids: readonly string[]): FailoverCell {
  if (ids.length === 0) return { text: message(texts.unknown) };
  const survived = ids
    .map((id) => explainScenarioOutcome(index, { failed: [id] }).sides)
    .filter((sides) => colourOfStates(sides.map(({ state }) => state)) === 'green');
  if (survived.length === 0) return { text: message(texts.none) };
  const recovery = recoveryTimeOf(survived.flat());
  const time = describeTime(recovery);
  return {
    text: survived.length < ids.length ? message(texts.some, { time }) : time,
    time: { seconds: recovery.seconds, isExact: recovery.plus.length === 0 },
  };
}

function describeTime({ seconds: time, plus }: Recovery): Message {
  if (time === 0) return message(plus.length === 0 ? texts.atOnce : texts.unknown);
  return message(plus.length === 0 ? texts.known : texts.partlyKnown, { time });
}
