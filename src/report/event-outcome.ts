/** What one design does after one event, and which open questions decide that. */
import { masterOfOutsideClients } from '../design/graph/endpoint-target.ts';
import { hostsLostWith } from '../design/graph/lost-with.ts';
import { nameInText } from '../design/graph/name-of.ts';
import type { TopologyIndex } from '../design/graph/topology-index.ts';
import { devicesIn } from '../design/model/load-balancing/devices.ts';
import { localizedTexts, message, type Message } from '../design/model/message.ts';
import { factKey, type UnknownFact } from '../design/model/provenance/unknown-facts.ts';
import { memoizeWeak } from '../design/model/utils/memoize.ts';
import { joinWithOr } from '../design/model/wording/join-list.ts';
import { colourOfStates, type VerdictColour } from '../verdict/analysis/colour-of-states.ts';
import { hostsOfAllDns } from '../verdict/analysis/dns-hosts.ts';
import { dnsServicesForApi } from '../verdict/conditions/api-name.ts';
import { elementsAffectingApi } from '../verdict/analysis/elements.ts';
import { ScenarioEvaluator } from '../verdict/analysis/evaluate.ts';
import { failureModelOf } from '../verdict/analysis/structure/failure-model.ts';
import {
  minimalFactSubset,
  unknownsThatMayHelp,
  withBestAnswers,
} from '../verdict/statement/dependence.ts';
import { guessesAffectingScenario } from '../verdict/statement/guesses-affecting-scenario.ts';
import { likelyGoodFacts, withLikelyAnswers } from '../verdict/statement/likely-answers.ts';

const texts = localizedTexts({
  green: 'API stays up',
  amber: 'Partial outage',
  red: { en: 'API goes down', as: 'outcome' },
  named: '{outcome} in the case of {names}',
  someRed: 'API goes down in some cases',
  someAmber: 'Partial outage in some cases',
  nodes: 'API stays up, but external clients cannot reach it',
});

/** The elements that fail in one case of an event. */
export type Loss = readonly string[];

export interface Outcome {
  readonly text: Message;
  /** That of the worst case. Undefined if the event does not apply to the design. */
  readonly colour?: VerdictColour;
  /** Whether `text` says of any case that the API still answers. */
  readonly canWork?: boolean;
  /** The open facts whose other answer makes a case worse. */
  readonly onlyIf?: readonly UnknownFact[];
  /** The open facts whose unlikely answer makes the worst case better. */
  readonly unless?: readonly UnknownFact[];
}

const mostNamed = 2;
export const colourRank = { green: 0, amber: 1, red: 2 } as const;

const evaluatorOf = memoizeWeak((index: TopologyIndex) => {
  const model = failureModelOf(index);
  return new ScenarioEvaluator(model, elementsAffectingApi(model));
});

function colourAfter(index: TopologyIndex, loss: Loss): VerdictColour {
  const colour = colourOfStates([evaluatorOf(index).stateAfter(loss)]);
  return colour === 'green' && losesApiName(index, loss) ? 'amber' : colour;
}

/** Whether clients need DNS to find the API, and `loss` takes down every DNS server. */
function losesApiName(index: TopologyIndex, loss: Loss): boolean {
  const servers = dnsServicesForApi(index).length > 0 ? hostsOfAllDns(index) : [];
  if (servers.length === 0) return false;
  const lost = new Set(
    loss.flatMap((id) => [id, ...hostsLostWith(index, id).map((host) => host.id)]),
  );
  return servers.every(({ id }) => lost.has(id));
}

const rankAfter = (index: TopologyIndex, loss: Loss): number =>
  colourRank[colourAfter(index, loss)];

/**
 * The outcome with the likely answers. Its text is true for each of `losses`, so a bad result that
 * only some of them have names these, or says “in some cases”.
 */
export function outcomeOfLosses(index: TopologyIndex, losses: readonly Loss[]): Outcome {
  const likely = withLikelyAnswers(index);
  const colours = losses.map((loss) => colourAfter(likely, loss));
  const colour = (['red', 'amber'] as const).find((each) => colours.includes(each)) ?? 'green';
  const text =
    colour === 'green'
      ? describeSurvivedEvent(likely, losses)
      : describeFailure(index, losses, colours, colour);
  // “Stops in some cases” stays true if more cases stop.
  const promises = colour !== 'red' || text.text === texts.named;
  const working = promises ? losses.filter((_, at) => colours[at] !== 'red') : [];
  return {
    text,
    colour,
    canWork: working.length > 0,
    onlyIf: factsThatCanWorsen(index, working),
    unless: colour === 'green' ? [] : factsThatCanImprove(index, losses, colourRank[colour]),
  };
}

/** With a proxy on each node, the clients outside the cluster may know only one master. */
function describeSurvivedEvent(index: TopologyIndex, losses: readonly Loss[]): Message {
  const master = masterOfOutsideClients(index);
  const losesClients =
    master && losses.some((loss) => !evaluatorOf(index).stateAfter(loss).up.includes(master.id));
  return message(losesClients ? texts.nodes : texts.green);
}

function describeFailure(
  index: TopologyIndex,
  losses: readonly Loss[],
  colours: readonly VerdictColour[],
  worst: VerdictColour,
): Message {
  const outcome = message(texts[worst]);
  if (colours.every((each) => each === worst)) return outcome;
  const bad = losses.filter((_, at) => colours[at] !== 'green');
  // A host that only the likely answers add has no name that the user knows.
  const names = bad.flatMap(([id = '', other]) =>
    other === undefined && (index.elements.has(id) || devicesIn(index.topology).has(id))
      ? nameInText(index, id)
      : [],
  );
  const isExact =
    names.length === bad.length && colours.every((each) => each === worst || each === 'green');
  // Two programs on one host have its name.
  const distinct = [...new Set(names)];
  return isExact && distinct.length <= mostNamed
    ? message(texts.named, { outcome, names: joinWithOr(distinct) })
    : message(worst === 'red' ? texts.someRed : texts.someAmber);
}

function factsThatCanWorsen(index: TopologyIndex, losses: readonly Loss[]): UnknownFact[] {
  const hoped = likelyGoodFacts(index);
  const likely = withLikelyAnswers(index);
  const needed = minimalFactSubset(hoped, (some) =>
    losses.every(
      (loss) => rankAfter(withBestAnswers(index, some), loss) <= rankAfter(likely, loss),
    ),
  );
  const guessed = losses.flatMap((failed) =>
    guessesAffectingScenario(
      index,
      { failed },
      (answered, scenario) =>
        rankAfter(withBestAnswers(answered, hoped), scenario.failed) > rankAfter(likely, failed),
    ),
  );
  return [...new Map([...needed, ...guessed].map((fact) => [factKey(fact), fact])).values()];
}

function factsThatCanImprove(
  index: TopologyIndex,
  losses: readonly Loss[],
  worstRank: number,
): readonly UnknownFact[] {
  const hoped = likelyGoodFacts(index);
  const keys = new Set(hoped.map(factKey));
  const unlikely = unknownsThatMayHelp(index).filter((fact) => !keys.has(factKey(fact)));
  const improves = (some: readonly UnknownFact[]): boolean =>
    losses.every(
      (loss) => rankAfter(withBestAnswers(index, [...hoped, ...some]), loss) < worstRank,
    );
  return unlikely.length > 0 && improves(unlikely) ? minimalFactSubset(unlikely, improves) : [];
}
