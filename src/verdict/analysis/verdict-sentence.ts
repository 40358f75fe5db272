import type { Stop } from '../conditions/stops.ts';
import { nameOf } from '../../design/graph/name-of.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import {
  inTurn,
  localizedTexts,
  message,
  verbatim,
  type Message,
} from '../../design/model/message.ts';
import type { Component } from '../../design/model/topology.ts';
import { factNames, isUnknown, type FactId } from '../../design/model/unknown.ts';
import { describeCause } from './describe-cause.ts';
import { describeMissing } from './describe-missing.ts';
import { describeRefusal } from './describe-refusal.ts';
import { describeHeldTwice, describeSplit, describeStop } from './describe-stop.ts';
import { countedKind, numberWord, sameCount } from './counted.ts';
import { percentOf } from './scenario/outcome-texts.ts';
import type { ClusterState, ToleranceKind, Verdict } from './verdict.ts';

const texts = localizedTexts({
  survives: 'Survives {what}',
  survivesOnce: 'Survives {what}, once {missing}',
  any: 'any {what}',
  fails: 'Fails if {who} is lost',
  failsBecause: 'Fails if {who} is lost: {why}',
  failsAssuming: 'Fails if {who} is lost, assuming that {why}',
  failsIfStops: 'Fails if {program} on {who} stops',
  losesRequests: 'Loses requests if {who} is lost',
  down: 'No request reaches a working API',
  unknown: 'What the API survives depends on unknown facts: {facts}',
  downBecause: 'No request reaches a working API: {why}',
  downAssuming: 'No request reaches a working API, assuming that {why}',
  partly: '{percent}% of API requests fail',
  or: '{others} or {last}',
  oneOf: 'one of {what}',
  sentence: '{one}.',
  sentences: '{one} {next}',
});

const reasons = localizedTexts({
  quorum: 'only {up} of {voters} etcd {voters|member|members} {up|is|are} left',
  etcd: 'no etcd member is left',
  vip: 'no other host can hold {vip}',
  balancer: 'clients use no other load balancer',
  master: 'no master is left',
  unreached: 'the API endpoint leads to no other master',
});

const neededTexts = localizedTexts({
  every: 'While a zone is down, every other host is needed',
  some: 'While a zone is down, the next failure can stop the API',
  none: 'While a zone is down, one more host may fail',
});

/** Components come after these, because they usually fail with their hosts. */
const kinds = ['host', 'hypervisor', 'rack', 'power', 'switch', 'zone', 'region'] as const;
type Kind = (typeof kinds)[number] & ToleranceKind;

const programs = {
  haproxy: 'HAProxy',
  nginx: 'NGINX',
  'control-plane': 'kube-apiserver',
  etcd: 'etcd',
  worker: 'kubelet',
} as const;

const mostNames = 3;

/** The verdict in words that anyone can repeat. */
export interface Headline {
  readonly holds: boolean;
  readonly sentence: Message;
  /** What else is worth knowing: what the design survives nevertheless, or what comes next. */
  readonly also: Message | undefined;
  /** The elements whose loss is fatal. */
  readonly ids: readonly string[];
  /** The problem that causes it, or that must be solved before it holds. */
  readonly cause: Pick<Stop, 'rule' | 'about'> | undefined;
}

type Fatal = Pick<Headline, 'sentence' | 'ids' | 'cause'>;

/** Undefined for a design without hosts. */
export function verdictHeadline(index: TopologyIndex, verdict: Verdict): Headline | undefined {
  if (index.hosts.size === 0) return undefined;
  const { refusal, missing, intact, withoutZone } = verdict;
  const down = { holds: false, also: undefined, ids: [] };
  if (refusal !== undefined) {
    return { ...down, sentence: describeRefusal(refusal), cause: refusal };
  }
  if (intact.api === 'unavailable') {
    const [cause] = intact.stoppedBy ?? [];
    return { ...down, sentence: describeDown(index, intact, cause), cause };
  }
  if (intact.api === 'partial') {
    const percent = percentOf(intact.failingShare);
    return { ...down, sentence: message(texts.partly, { percent }), cause: undefined };
  }
  const what = survivedLosses(verdict);
  const survives =
    what &&
    (missing === undefined
      ? message(texts.survives, { what })
      : message(texts.survivesOnce, { what, missing: describeMissing(index, missing) }));
  const fatal = fatalOf(index, verdict);
  if (fatal !== undefined) return { ...fatal, holds: false, also: survives };
  if (survives === undefined) return undefined;
  const sound = { holds: true, sentence: survives, ids: [] };
  if (missing !== undefined) {
    return { ...sound, also: undefined, cause: { rule: missing.rule, about: missing.about[0] } };
  }
  const also = withoutZone && message(neededTexts[withoutZone]);
  return { ...sound, also, cause: undefined };
}

/** The whole verdict as one or two sentences. Undefined for a design without hosts. */
export function verdictSentence(index: TopologyIndex, verdict: Verdict): Message | undefined {
  const headline = verdictHeadline(index, verdict);
  if (headline === undefined) return undefined;
  const parts = [headline.sentence, ...(headline.also ? [headline.also] : [])];
  return inTurn(
    texts.sentences,
    parts.map((one) => message(texts.sentence, { one })),
  );
}

function describeDown(index: TopologyIndex, state: ClusterState, stop: Stop | undefined): Message {
  if (stop === undefined) {
    const facts = undrawnLayers(index);
    if (facts.length > 0) return message(texts.unknown, { facts });
    const why = state.causes.map((cause) => describeCause(index, state, cause));
    return why.length === 0 ? message(texts.down) : message(texts.downBecause, { why });
  }
  const text = stop.assumes === undefined ? texts.downBecause : texts.downAssuming;
  return describeSplit(index, state) ?? message(text, { why: describeStop(index, stop) });
}

/** Layers that the files of an import do not show, so that nobody can say why the API fails. */
export function undrawnLayers({ topology }: TopologyIndex): readonly Message[] {
  const layers: readonly FactId[] = ['masters', 'etcd-placement', 'load-balancers'];
  return layers.flatMap((fact) => (isUnknown(topology, fact) ? [message(factNames[fact])] : []));
}

/** The only location of a design is where it is, not a risk that it takes. A machine always is. */
function risksIn({ topology }: TopologyIndex): readonly Kind[] {
  const drawn = (kind: Kind) => topology.failureDomains.filter((each) => each.kind === kind);
  return kinds.filter((kind) => kind === 'host' || kind === 'hypervisor' || drawn(kind).length > 1);
}

/** “any one host or zone”. Undefined if the API survives no loss. */
export function survivedLosses(verdict: Verdict): Message | undefined {
  let last = 0;
  const survived = kinds.flatMap((kind): Message[] => {
    const count = verdict.tolerates[kind]?.tolerated ?? 0;
    if (count === 0) return [];
    const text = count === last ? sameCount[kind] : countedKind[kind];
    last = count;
    return [message(text, { count, number: numberWord(count) })];
  });
  return survived.length === 0 ? undefined : message(texts.any, { what: listed(survived) });
}

/** The single failure that a working API does not survive. Undefined if there is none. */
export function fatalOf(index: TopologyIndex, verdict: Verdict): Fatal | undefined {
  return fatalLoss(index, verdict) ?? fatalProgram(index, verdict);
}

/** The hosts or locations whose loss is fatal, of the smallest kind that has any. */
function fatalLoss(index: TopologyIndex, { single, tolerates }: Verdict): Fatal | undefined {
  for (const kind of risksIn(index)) {
    if (tolerates[kind]?.tolerated !== 0) continue;
    const own = single.filter(({ id, state }) => {
      const isKind = kind === 'host' ? index.hosts.has(id) : index.domains.get(id)?.kind === kind;
      return isKind && (state.api === 'unavailable' || state.api === 'partial');
    });
    const down = own.filter(({ state }) => state.api === 'unavailable');
    const fatal = down.length > 0 ? down : own;
    const [first] = fatal;
    if (first === undefined) continue;
    const ids = fatal.map(({ id }) => id);
    const who = oneOf(index, kind, ids);
    const [cause] = first.state.stoppedBy ?? [];
    if (down.length === 0) return { sentence: message(texts.losesRequests, { who }), ids, cause };
    const reason = cause === undefined ? reasonOf(index, first.state) : describeStop(index, cause);
    // Give a reason only if all losses have the same one.
    const why = fatal.every(({ state }) => state.cause === first.state.cause) ? reason : undefined;
    const because = cause?.assumes === undefined ? texts.failsBecause : texts.failsAssuming;
    const sentence =
      why === undefined ? message(texts.fails, { who }) : message(because, { who, why });
    return { sentence, ids, cause };
  }
  return undefined;
}

/** A program that takes the API down although its host does not, because nothing notices its end. */
function fatalProgram(index: TopologyIndex, { single }: Verdict): Fatal | undefined {
  const fatal = single.flatMap(({ id, state }) => {
    const component = index.components.get(id);
    return component !== undefined && state.api === 'unavailable' ? [{ component, state }] : [];
  });
  const [first] = fatal;
  if (first === undefined) return undefined;
  const program = programOf(first.component);
  const alike = fatal.flatMap(({ component }) =>
    programOf(component) === program ? [component] : [],
  );
  const hosts = alike.map(({ host }) => host);
  return {
    sentence: message(texts.failsIfStops, { program, who: oneOf(index, 'host', hosts) }),
    ids: alike.map(({ id }) => id),
    cause: first.state.stoppedBy?.[0],
  };
}

function programOf(component: Component): string {
  return programs[component.kind === 'load-balancer' ? component.software : component.kind];
}

/** `a, b or c`, or `one of four hosts` */
function oneOf(index: TopologyIndex, kind: Kind, ids: readonly string[]): Message {
  const what = { count: ids.length, number: numberWord(ids.length) };
  return ids.length > mostNames
    ? message(texts.oneOf, { what: message(countedKind[kind], what) })
    : listed(ids.map((id) => verbatim(nameOf(index, id))));
}

/** What is missing after a failure. Undefined if the sentence is clear without it. */
function reasonOf(index: TopologyIndex, state: ClusterState): Message | undefined {
  const twice = describeHeldTwice(index, state);
  if (twice !== undefined) return twice;
  const cluster = state.etcd.find(({ quorum, voters }) => !quorum && voters > 1);
  // kube-vip gives up its address because it cannot write to etcd.
  const needsEtcd = index.topology.endpoints.some(({ kind }) => kind === 'kube-vip');
  if (cluster !== undefined && (state.cause === 'no-quorum' || needsEtcd)) {
    const { up, voters } = cluster;
    return up === 0 ? message(reasons.etcd) : message(reasons.quorum, { up, voters });
  }
  switch (state.cause) {
    case 'no-endpoint': {
      const vip = index.topology.endpoints.find(({ kind }) => kind === 'vip');
      return vip === undefined
        ? message(reasons.balancer)
        : message(reasons.vip, { vip: nameOf(index, vip.id) });
    }
    case 'no-control-plane':
      return message(state.usableControlPlanes.length > 0 ? reasons.unreached : reasons.master);
    default:
      return undefined;
  }
}

/** `a, b or c` */
function listed(parts: readonly Message[]): Message {
  const last = parts.at(-1);
  if (last === undefined || parts.length === 1) return last ?? verbatim('');
  return message(texts.or, { others: parts.slice(0, -1), last });
}
