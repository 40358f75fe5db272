import type { Survival, Demand } from '../../design/model/requirements/survival-goal.ts';
import {
  joinMessagesWith,
  localizedTexts,
  message,
  type Message,
} from '../../design/model/message.ts';
import { lowercaseNumberWord, domainKindNoun } from './words.ts';
import type { FailureDomainKind } from '../../design/model/topology.ts';

const texts = localizedTexts({
  survivesNothing: 'Tolerates no failures',
  survivesHosts: 'Survives the loss of any {number} {count|host|hosts}',
  survivesEither: 'Survives the loss of any {number} {count|host|hosts} or {zones}',
  survivesBoth: 'Survives the loss of any {number} {count|host|hosts} or {other} {zones}',
  both: '{one}. {next}',
  hostToo: 'Also survives a host failure while a {zone} is down',
});

/** The same as the value of “Must survive”. */
const choiceTexts = localizedTexts({
  survivesNothing: 'No failure',
  survivesHosts: 'Any {number} {count|host|hosts}',
  survivesEither: 'Any {number} {count|host|hosts} or {zones}',
  survivesBoth: 'Any {number} {count|host|hosts} or {other} {zones}',
  hostToo: '{what}, plus a host while a {zone} is down',
});

export function describeDemandedSurvival(
  survival: Survival,
  kind: FailureDomainKind,
  words: Omit<typeof choiceTexts, 'hostToo'> = texts,
): Message {
  const { zones } = survival;
  // A design that survives N zone failures also survives N host failures.
  const hosts = Math.max(survival.hosts, zones);
  if (hosts === 0) return message(words.survivesNothing);
  const data = {
    number: lowercaseNumberWord(hosts),
    count: hosts,
    zones: domainKindNoun(kind, zones),
  };
  if (zones === 0) return message(words.survivesHosts, data);
  if (zones === hosts) return message(words.survivesEither, data);
  return message(words.survivesBoth, { ...data, other: lowercaseNumberWord(zones) });
}

/**
 * Describes the failures that a design must survive: “Survives any two hosts or one zone. Also
 * survives a host while a zone is down”
 */
export function describeDemand({ survive, kind }: Demand): Message {
  const what = describeDemandedSurvival(survive, kind);
  return survive.hostToo ? joinMessagesWith(texts.both, [what, describeHostPlusZone(kind)]) : what;
}

/** A goal as the value of “Must survive”: “Any two hosts or one zone”. */
export function describeGoalChoice({ survive, kind }: Demand): Message {
  const what = describeDemandedSurvival(survive, kind, choiceTexts);
  const zone = domainKindNoun(kind);
  return survive.hostToo ? message(choiceTexts.hostToo, { what, zone }) : what;
}

export function describeHostPlusZone(kind: FailureDomainKind): Message {
  return message(texts.hostToo, { zone: domainKindNoun(kind) });
}
