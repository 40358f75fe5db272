import { computeTolerance } from '../verdict/analysis/compute-tolerance.ts';
import { evaluateScenario } from '../verdict/analysis/evaluate.ts';
import { controlPlaneLocations } from '../verdict/analysis/scenario/what-ifs.ts';
import { toleranceKinds, type ApiState, type Verdict } from '../verdict/analysis/verdict.ts';
import { ruleById } from '../verdict/diagnostics/registry.ts';
import { sameValue } from '../design/model/utils/same-value.ts';
import { cherryPickChange } from '../design/diff/take-changes.ts';
import { indexTopology, type TopologyIndex } from '../design/graph/topology-index.ts';
import { localizedTexts, message, verbatim, type Message } from '../design/model/message.ts';
import type { Topology } from '../design/model/topology.ts';
import { dependenceOnUnknowns } from '../verdict/statement/dependence.ts';
import { type SaidVerdict } from '../verdict/statement/statement.ts';
import { judge } from '../verdict/judge/judge.ts';
import { ruleOfNewError } from './never-traded.ts';
import { endsFatalHost } from './shared-locations.ts';

const texts = localizedTexts({
  sameTolerance: 'Failure tolerance stays the same.',
  alone: 'With this change alone: {one}.',
  together:
    '{one}. This change does not affect the verdict on its own, but it does in combination with others.',
  aloneError: 'On its own, this change causes a new error: {title}.',
  togetherError: 'In combination with others, this change causes a new error: {title}.',
  newError: 'New error: {title}',
  anyHost: 'Any one host',
});

/** The short verdict of one version of a design, as shown above the canvas. */
export type Stance = Pick<
  SaidVerdict,
  'state' | 'likely' | 'losesRequests' | 'colour' | 'sentence'
>;

interface Judged extends Stance, Pick<SaidVerdict, 'accepted'> {
  readonly verdict: Verdict;
  readonly index: TopologyIndex;
}

export interface Verdicts {
  readonly before: Stance;
  readonly after: Stance;
  /** Whether the design after the change tolerates fewer failures, or has a new error. */
  readonly isWorse: boolean;
}

export function compareVerdicts(before: Topology, after: Topology): Verdicts {
  const [a, b] = [assessDesign(before), assessDesign(after)];
  const shortVerdict = ({ state, likely, losesRequests, colour, sentence }: Stance): Stance => ({
    colour,
    state,
    likely,
    losesRequests,
    sentence,
  });
  return { before: shortVerdict(a), after: shortVerdict(b), isWorse: isWorse(a, b) };
}

/** The verdict after a change that makes it worse, as a clause without a full stop. */
export type WorseVerdict = Pick<SaidVerdict, 'colour' | 'sentence'>;

/** The verdict of `after`, if it has a worse colour, tolerates less, or has a new error. */
export function worseVerdictAfter(
  before: TopologyIndex,
  after: TopologyIndex,
): WorseVerdict | undefined {
  const [a, b] = [assessIndex(before), assessIndex(after)];
  const colours = ['green', undefined, 'amber', 'red'];
  const isDarker = b.colour && colours.indexOf(b.colour) > colours.indexOf(a.colour);
  // A sketch has no verdict that could get worse.
  const isWeaker = a.state !== 'sketch' && isWorse(a, b) && !sameValue(a.sentence, b.sentence);
  if (isDarker || isWeaker) return { colour: b.colour, sentence: b.sentence };
  const title = ruleById.get(ruleOfNewError(a.index, b.index) ?? '')?.title;
  return title && { colour: 'red', sentence: message(texts.newError, { title }) };
}

/** What one change does to the verdict. */
export interface Effect {
  readonly sentence: Message;
  readonly isWorse: boolean;
}

/**
 * Returns the effect of each change on the verdict, by its key. A change is first applied alone to
 * `before`, then reverted alone in `after`: two hosts that move to the same zone can each be
 * harmless, but fatal together. No change counts as worse if all of them together are not.
 */
export function* verdictEffectsOfChanges(
  before: Topology,
  after: Topology,
  keys: readonly string[],
): Generator<number, ReadonlyMap<string, Effect>> {
  const [first, last] = [assessDesign(before), assessDesign(after)];
  const isWorseInAll = isWorse(first, last);
  const effects = new Map<string, Effect>();
  for (const key of keys) {
    const effect =
      describeVerdictChange(
        first,
        assessDesign(cherryPickChange(before, after, key).topology),
        'alone',
      ) ??
      describeVerdictChange(
        assessDesign(cherryPickChange(after, before, key).topology),
        last,
        'together',
      );
    effects.set(key, {
      sentence: effect?.sentence ?? message(texts.sameTolerance),
      isWorse: isWorseInAll && effect?.isWorse === true,
    });
    yield effects.size / keys.length;
  }
  return effects;
}

function describeVerdictChange(
  a: Judged,
  b: Judged,
  how: 'alone' | 'together',
): Effect | undefined {
  if (!sameValue(a.sentence, b.sentence) || survivesLess(a.verdict, b.verdict)) {
    return { sentence: message(texts[how], { one: b.sentence }), isWorse: isWorse(a, b) };
  }
  const rule = ruleOfNewError(a.index, b.index);
  if (rule === undefined) return undefined;
  const title = ruleById.get(rule)?.title ?? rule;
  return { sentence: message(texts[`${how}Error`], { title }), isWorse: true };
}

const assessDesign = (topology: Topology): Judged => assessIndex(indexTopology(topology));

function assessIndex(index: TopologyIndex): Judged {
  return { ...judge(index), verdict: computeTolerance(index), index };
}

/**
 * Ranks a verdict from 0 (best) to 4. It uses the `likely` outcome, so that an open question does
 * not improve the rank of a design that probably fails.
 */
function verdictRank(stance: Judged): number {
  const { likely, losesRequests, accepted } = stance;
  // An accepted loss still stops the API, but it is less bad than one that nobody has seen.
  if (accepted.length > 0) return 3;
  if (likely === 'fails' || likely === 'down') return losesRequests ? 2 : 4;
  return stance.colour === 'green' ? 0 : 1;
}

function isWorse(a: Judged, b: Judged): boolean {
  return (
    verdictRank(b) > verdictRank(a) ||
    survivesLess(a.verdict, b.verdict) ||
    ruleOfNewError(a.index, b.index) !== undefined
  );
}

function survivesLess(a: Verdict, b: Verdict): boolean {
  if (toApiOutcome(a.intact.api) === 'works' && toApiOutcome(b.intact.api) !== 'works') return true;
  if (endsFatalHost(a, b)) return false;
  return toleranceKinds.some(
    (kind) => (b.tolerates[kind]?.tolerated ?? 0) < (a.tolerates[kind]?.tolerated ?? 0),
  );
}

/**
 * The state of the API after a loss. `open`: it works only if an open question has the favourable
 * answer. Null if the design does not have the lost element.
 */
export type ApiOutcome = 'works' | 'partly' | 'stops' | 'open' | null;

/** The effect of losing a host or location on the API, before and after a change. */
export interface LossEffect {
  readonly name: Message;
  readonly before: ApiOutcome;
  readonly after: ApiOutcome;
}

/**
 * Compares the state of the API in two designs after each loss: first any one host, then each zone
 * of either design.
 */
export function compareLosses(before: TopologyIndex, after: TopologyIndex): readonly LossEffect[] {
  const [a, b] = [lossOutcomesOf(before), lossOutcomesOf(after)];
  const zones = new Map(
    [before, after].flatMap(controlPlaneLocations).map(({ id, name }) => [id, name || id]),
  );
  return [
    { name: message(texts.anyHost), before: a(undefined), after: b(undefined) },
    ...[...zones].map(([id, name]) => ({ name: verbatim(name), before: a(id), after: b(id) })),
  ];
}

/**
 * Returns a function that gives the state of the API after the loss of `location`. For `undefined`,
 * it gives the worst state after the loss of one host.
 */
function lossOutcomesOf(index: TopologyIndex): (location: string | undefined) => ApiOutcome {
  const best = dependenceOnUnknowns(index)?.index;
  return (location) => {
    if (location === undefined ? index.hosts.size === 0 : !index.domains.has(location)) return null;
    const outcome = outcomeOfLoss(index, location);
    const mayWork = outcome !== 'works' && best !== undefined;
    return mayWork && outcomeOfLoss(best, location) === 'works' ? 'open' : outcome;
  };
}

function outcomeOfLoss(index: TopologyIndex, location: string | undefined): ApiOutcome {
  const states =
    location === undefined
      ? computeTolerance(index).single.flatMap(({ id, state }) =>
          index.hosts.has(id) ? state : [],
        )
      : evaluateScenario(index, { failed: [location] });
  const outcomes = new Set(states.map(({ api }) => toApiOutcome(api)));
  if (outcomes.size === 0 || outcomes.has('stops')) return 'stops';
  return outcomes.has('partly') ? 'partly' : 'works';
}

function toApiOutcome(api: ApiState): ApiOutcome {
  if (api === 'unavailable') return 'stops';
  return api === 'partial' ? 'partly' : 'works';
}
