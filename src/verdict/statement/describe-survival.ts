import { incompleteImportHeadline } from '../../design/model/provenance/left-out.ts';
import { allGuessedFacts } from './place-facts.ts';
import { nonEtcdDatastoreMessage, missingLayer } from '../../design/graph/sketch.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { localizedTexts, message, type Message } from '../../design/model/message.ts';
import { memoizeWeak } from '../../design/model/utils/memoize.ts';
import {
  factKey,
  findUnknownFact,
  isHostListCellFact,
  type UnknownFact,
} from '../../design/model/provenance/unknown-facts.ts';
import {
  joinConditionClauses,
  conditionClausesOf,
  withBestAnswers,
  minimalFactSubset,
  unknownsThatMayHelp,
  survivalKey,
} from './dependence.ts';
import { verdictHeadlineOf, type Headline } from './headline.ts';
import { verdictBadgesOf } from './signs.ts';
import { withReason, apiLikelyWorks, type SaidSurvival } from './statement.ts';
import { likelyGoodFacts } from './likely-answers.ts';

const texts = localizedTexts({
  masters: 'No verdict yet: the design has no masters',
  etcd: 'No verdict yet: the design has no etcd',
  qualified: { en: '{what}, {condition}', as: 'verdict' },
  both: { en: '{one}. {next}', as: 'verdict' },
  if: 'if {condition}',
  unless: 'unless {condition}',
  more: '{one}, and {count} other assumptions hold',
  otherwise: 'Otherwise: {verdict}',
  ifWrong: 'If these assumptions are wrong: {verdict}',
  ifSo: 'If so: {verdict}',
  ifAll: 'If {condition}: {verdict}',
  unknown: 'Failure tolerance depends on components that Quorate could not find',
});

/**
 * What a design survives, in words. It sees no problems, so outputs print `judge` instead. It is
 * about the topology, so a missing address does not change it.
 */
export const describeSurvival = memoizeWeak((index: TopologyIndex): SaidSurvival => {
  const layer = missingLayer(index);
  const incomplete = incompleteImportHeadline(index.topology.checks.leftOut);
  if (layer !== undefined)
    return {
      ...nothing,
      incomplete,
      state: 'sketch',
      likely: 'sketch',
      sentence: nonEtcdDatastoreMessage(index) ?? message(texts[layer]),
      signs: [],
    };
  const cases = new Cases(index);
  const likely = cases.headlineAssuming(cases.likelyFacts);
  const said =
    likely.state === 'survives' ? survivingVerdict(cases, likely) : failingVerdict(cases, likely);
  return {
    ...said,
    incomplete,
    signs: apiLikelyWorks(said)
      ? verdictBadgesOf(index, withBestAnswers(index, cases.likelyFacts), said)
      : [],
  };
});

/** The conditions that the sentence of a surviving design only counts, to stay short. */
export function unnamedConditionsOf(
  index: TopologyIndex,
  {
    state,
    likely,
    facts,
    condition,
  }: Pick<SaidSurvival, 'state' | 'likely' | 'facts' | 'condition'>,
): readonly Message[] {
  if (state !== 'depends' || likely !== 'survives' || !condition || facts.length < 2) return [];
  const cases = new Cases(index);
  const decisive = cases.decisiveFacts(cases.likelyFacts);
  const conditions = conditionClausesOf(index, decisive, allGuessedFacts(index));
  return conditions.length > mostConditions ? conditions.slice(1) : [];
}

const mostConditions = 2;

type Said = Omit<SaidSurvival, 'signs'>;

const nothing = {
  losesRequests: false,
  condition: undefined,
  otherwise: undefined,
  notes: [],
  facts: [],
  ids: [],
  fatal: [],
  fault: undefined,
} as const;

/** Evaluates a design under different answers to its open questions. */
class Cases {
  readonly index: TopologyIndex;
  /**
   * Facts whose favourable answer is likely, for example that a load balancer with a VIP has a
   * partner.
   */
  readonly likelyFacts: readonly UnknownFact[];
  /**
   * Facts whose favourable answer is unlikely, for example that the etcd of two masters runs on
   * other hosts.
   */
  readonly unlikelyFacts: readonly UnknownFact[];

  constructor(index: TopologyIndex) {
    this.index = index;
    this.likelyFacts = likelyGoodFacts(index);
    const likely = new Set(this.likelyFacts.map(factKey));
    this.unlikelyFacts = unknownsThatMayHelp(index).filter((fact) => !likely.has(factKey(fact)));
  }

  headlineAssuming(good: readonly UnknownFact[]): Headline {
    const { elements, topology } = this.index;
    const isReal = (id: string): boolean =>
      elements.has(id) && findUnknownFact(topology, 'invented', id) === undefined;
    return verdictHeadlineOf(withBestAnswers(this.index, good), isReal);
  }

  /** Returns the facts among `good` whose other answer would make the design survive less. */
  decisiveFacts(good: readonly UnknownFact[]): readonly UnknownFact[] {
    const survivalKeyIf = (facts: readonly UnknownFact[]): string =>
      survivalKey(withBestAnswers(this.index, facts));
    return minimalFactSubset(good, (some) => survivalKeyIf(some) === survivalKeyIf(good));
  }

  /**
   * Joins the conditions into one clause. Of more than two, it names only the first and counts the
   * rest, to keep the verdict short.
   */
  conditionClause(facts: readonly UnknownFact[], guesses: readonly UnknownFact[] = []): Message {
    const conditions = conditionClausesOf(this.index, facts, guesses);
    const [one] = conditions;
    return one === undefined || conditions.length <= mostConditions
      ? joinConditionClauses(conditions)
      : message(texts.more, { one, count: conditions.length - 1 });
  }
}

const withCondition = (what: Message, condition: Message): Message =>
  message(texts.qualified, { what, condition });

/**
 * Builds the verdict of a design that probably survives. If that rests on assumptions, the state is
 * `depends` and the sentence gets an “if …”.
 */
function survivingVerdict(cases: Cases, headline: Headline): Said {
  const { short = message(texts.unknown), notes, weakness, losesRequests, fault } = headline;
  const likelyFacts = cases.decisiveFacts(cases.likelyFacts);
  const guesses = allGuessedFacts(cases.index);
  const facts = [
    ...new Map(
      [...guesses.filter(isHostListCellFact), ...likelyFacts, ...guesses].map((each) => [
        factKey(each),
        each,
      ]),
    ).values(),
  ];
  const sound = { ...nothing, likely: 'survives', losesRequests, notes, fault } as const;
  if (facts.length === 0) {
    // Put the weakness into the sentence. It explains the amber colour, and narrow screens hide the
    // notes.
    const sentence = weakness ? message(texts.both, { one: short, next: weakness }) : short;
    const parts = { survives: short, facts, weakness, stopping: [] };
    return { ...sound, state: 'survives', sentence, parts };
  }
  const condition = message(texts.if, { condition: cases.conditionClause(likelyFacts, guesses) });
  // Omit “Otherwise: …” if a condition is about a cell of an imported host list, because
  // `headlineAssuming([])` does not model the other reading of that cell.
  const verdict =
    likelyFacts.length > 0 && !guesses.some(isHostListCellFact)
      ? cases.headlineAssuming([]).short
      : undefined;
  // After “and 2 other assumptions hold”, it is not clear what “Otherwise” refers to.
  const isCounted = conditionClausesOf(cases.index, likelyFacts, guesses).length > mostConditions;
  const otherwise = verdict && message(isCounted ? texts.ifWrong : texts.otherwise, { verdict });
  return {
    ...sound,
    state: 'depends',
    sentence: withCondition(short, condition),
    condition,
    otherwise,
    notes: weakness ? [weakness, ...notes] : notes,
    facts,
  };
}

/**
 * Builds the verdict of a design that probably fails. It names a loss that is fatal with all
 * answers if there is one, otherwise it adds “unless …”.
 */
function failingVerdict(cases: Cases, likely: Headline): Said {
  const { likelyFacts, unlikelyFacts } = cases;
  const isMilder = ({ losesRequests }: Headline): boolean => losesRequests && !likely.losesRequests;
  const stillFails = (other: Headline): boolean =>
    !isMilder(other) &&
    (other.state === 'down' ||
      (likely.state === 'fails' && likely.ids.some((id) => other.fatal.includes(id))));
  const best = cases.headlineAssuming([...likelyFacts, ...unlikelyFacts]);
  if (likely.short === undefined) {
    const facts = [...allGuessedFacts(cases.index), ...likelyFacts, ...unlikelyFacts];
    return {
      ...nothing,
      state: 'depends',
      likely: 'fails',
      sentence: message(texts.unknown),
      facts,
    };
  }
  if (stillFails(best)) return certainFailureVerdict(cases, likely, likely.short, likelyFacts);
  // Do not trust a fatal failure domain in the best case if that case adds etcd members, because
  // their locations are made up.
  const isGuessed =
    best.ids.some((id) => cases.index.domains.has(id)) &&
    withBestAnswers(cases.index, unlikelyFacts).etcdMembers.length > cases.index.etcdMembers.length;
  if (
    !isGuessed &&
    likely.state === 'fails' &&
    best.state === 'fails' &&
    best.short !== undefined &&
    !isMilder(best)
  ) {
    return certainFailureVerdict(cases, best, best.short, [...likelyFacts, ...unlikelyFacts]);
  }
  const needed = minimalFactSubset(
    unlikelyFacts,
    (some) => !stillFails(cases.headlineAssuming([...likelyFacts, ...some])),
  );
  const condition = message(texts.unless, { condition: cases.conditionClause(needed) });
  // `needed` comes first, because the buttons beside the sentence answer the first fact.
  const facts = [
    ...new Set([
      ...needed,
      ...allGuessedFacts(cases.index).filter(isHostListCellFact),
      ...cases.decisiveFacts([...likelyFacts, ...unlikelyFacts]),
    ]),
  ];
  const { state, ids, fatal, fault, losesRequests } = likely;
  // What the further masters survive also rests on the guesses, such as an assumed load balancer.
  const assumed = needed.some(({ fact }) => fact === 'masters')
    ? allGuessedFacts(cases.index).filter(({ fact }) => facts.every((each) => each.fact !== fact))
    : [];
  return {
    state: 'depends',
    likely: state,
    losesRequests,
    sentence: withCondition(likely.short, condition),
    condition,
    otherwise:
      best.short &&
      message(facts.length + assumed.length > needed.length ? texts.ifAll : texts.ifSo, {
        condition: cases.conditionClause(facts, assumed),
        verdict: best.short,
      }),
    notes: [],
    facts,
    ids,
    fatal,
    fault,
  };
}

function certainFailureVerdict(
  cases: Cases,
  headline: Headline,
  short: Message,
  good: readonly UnknownFact[],
): Said {
  const {
    state,
    why,
    survives,
    weakness,
    stopping = [],
    ids,
    fatal,
    fault,
    losesRequests,
  } = headline;
  const facts = state === 'down' ? [] : cases.decisiveFacts(good);
  const guesses = allGuessedFacts(cases.index).filter((guess) =>
    facts.every(({ fact }) => fact !== guess.fact),
  );
  const open = survives === undefined ? [] : [...facts, ...guesses];
  const condition =
    open.length === 0
      ? undefined
      : message(texts.if, { condition: cases.conditionClause(facts, guesses) });
  const nevertheless = survives && condition ? withCondition(survives, condition) : survives;
  const notes = [...headline.notes, ...(nevertheless === undefined ? [] : [nevertheless])];
  // The page shows an open question instead of the fix, so list `facts` only if their answers let
  // the design survive some loss.
  const asked = survives === undefined ? [] : facts;
  return {
    ...nothing,
    state,
    likely: state,
    losesRequests,
    sentence: withReason(short, why),
    notes,
    facts: asked,
    ids,
    fatal,
    fault,
    parts: { short, why, survives, condition, facts: open, weakness, stopping },
  };
}
