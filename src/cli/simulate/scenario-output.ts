import { numberedGroup, groupBlock, type BlockPart } from '../../report/blocks/block.ts';
import { printTerminal } from '../../report/blocks/print-terminal.ts';
import { durationText } from '../../verdict/analysis/duration-text.ts';
import { scenarioStepClause } from '../../verdict/analysis/scenario/explain/scenario-step-clause.ts';
import type {
  AddressMove,
  ScenarioReport,
  SideReport,
  PlayedScenario,
} from '../../verdict/analysis/scenario/scenario-report.ts';
import {
  cutLinkHeadlineOf,
  isApiWorkingOn,
  describeHangingRequests,
  headlineDetails,
} from '../../verdict/analysis/scenario/tell-failure.ts';
import type { ApiState } from '../../verdict/analysis/verdict.ts';
import { describeClientCaveat, summariseFailure } from '../../verdict/statement/say-failure.ts';
import type { Dependence } from '../../verdict/statement/dependence.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import {
  localizedTexts,
  message,
  renderMessage,
  type Language,
  type Message,
} from '../../design/model/message.ts';
import type { ScenarioStep } from '../../design/model/topology.ts';
import { assumedFactsJson, conditionJson } from '../analyze/analysis-json.ts';
import { printedName } from '../names.ts';

const texts = localizedTexts({
  moves: '{endpoint} fails over from {from} to {to} in {time}: {why}',
  appears: '{to} takes over {endpoint} in {time}: {why}',
  justMoves: '{endpoint} fails over from {from} to {to} in {time}.',
  justAppears: '{to} takes over {endpoint} in {time}.',
  both: '{to} also claims {endpoint} in {time}: {why}',
  justBoth: '{to} also claims {endpoint} in {time}.',
  headline: '{result}. {details}',
  lost: '{endpoint} was on {from}, and no longer responds: {why}',
  stuck: '{endpoint} should fail over from {from} to {to}, but does not: {why}',
  stays: '{endpoint} stays on {holder}',
  interruption: '{what}: {time}',
  other: 'Better outcome if {condition}: {sentence}',
  twice: 'Held on more than one side of the partition (split brain): {endpoints}',
});

const worstFirst: readonly ApiState[] = ['unavailable', 'partial', 'degraded', 'available'];

/** A step of a saved scenario with its result. */
export interface StepResult {
  readonly step: ScenarioStep;
  readonly report: ScenarioReport;
}

/** The result if an unknown fact is better than assumed. */
export interface OtherResult extends Dependence {
  readonly report: ScenarioReport;
}

/**
 * A string with the API state of each side of a partition, for comparing two simulation results.
 */
export function scenarioOutcomeKey({ sides }: ScenarioReport): string {
  return sides.map(({ state }) => `${state.api} ${state.reads}`).join();
}

/**
 * A scenario as text: the result in the words of the page, then for each side its summary, moves, interruptions and consequences. A saved
 * scenario is printed step by step.
 */
export function scenarioText(
  index: TopologyIndex,
  played: PlayedScenario,
  steps: readonly StepResult[],
  language: Language,
  { other, isVerbose }: { readonly other?: OtherResult | undefined; readonly isVerbose: boolean },
): string {
  if (steps.length > 0) {
    const told = steps.map(({ step, report }, at) =>
      numberedGroup(
        at + 1,
        scenarioStepClause(index, step),
        scenarioBlocks(index, report, undefined, isVerbose),
      ),
    );
    return printTerminal(
      [
        told,
        headlineBeyondSides(index, played),
        describeClientCaveat(index),
        optimisticResultLine(other),
      ],
      language,
    );
  }
  const headline = summariseFailure(index, played);
  // Omits `effect` from the headline if the API still works on a side of the network partition,
  // because that side's section reports how long requests hang.
  const first =
    headline &&
    message(texts.headline, {
      result: headline.result,
      details: headlineDetails({
        ...headline,
        effect: played.report.sides.some(isApiWorkingOn) ? undefined : headline.effect,
      }),
    });
  return printTerminal(
    [first, describeClientCaveat(index), scenarioBlocks(index, played.report, other, isVerbose)],
    language,
  );
}

/**
 * The result of one scenario, with a group for each side of a partition.
 * @param isVerbose adds the timers from which the times follow
 */
export function scenarioBlocks(
  index: TopologyIndex,
  { sides }: ScenarioReport,
  other?: OtherResult,
  isVerbose = true,
): BlockPart {
  const groups = sides.map((side) =>
    groupBlock(
      side.sentence,
      isApiWorkingOn(side) ? describeHangingRequests([side]) : undefined,
      side.moves.map((move) => describeVipMove(index, move, isVerbose)),
      side.unmoved.map(({ endpoint, holder }) =>
        message(texts.stays, {
          endpoint: printedName(index, endpoint),
          holder: printedName(index, holder),
        }),
      ),
      (isVerbose ? side.interruptions : []).map(({ what, takes }) =>
        message(texts.interruption, { what, time: durationText(takes) }),
      ),
      side.consequences,
    ),
  );
  return [groups, optimisticResultLine(other)];
}

/**
 * The headline, if it says more than the sides do: that of a cut link, or one with a condition
 * because the API survives only with some answers to the open questions.
 */
export function headlineBeyondSides(index: TopologyIndex, played: PlayedScenario): BlockPart {
  const isCutLink = cutLinkHeadlineOf(index, played) !== undefined;
  const said =
    isCutLink || played.report.api !== 'unavailable' ? summariseFailure(index, played) : undefined;
  if (said === undefined || !(isCutLink || said.colour === 'amber')) return undefined;
  const details = isCutLink ? headlineDetails({ ...said, effect: undefined }) : said.what;
  return message(texts.headline, { result: said.result, details });
}

function optimisticResultLine(other: OtherResult | undefined): BlockPart {
  return (
    other && message(texts.other, { condition: other.condition, sentence: other.report.sentence })
  );
}

function describeVipMove(index: TopologyIndex, move: AddressMove, isVerbose: boolean): Message {
  const { endpoint, from, to, takes, why } = move;
  const [moved, both, appears] = isVerbose
    ? [texts.moves, texts.both, texts.appears]
    : [texts.justMoves, texts.justBoth, texts.justAppears];
  const moves = takes === null ? texts.stuck : move.isHeldByBoth ? both : moved;
  const text = to === null ? texts.lost : from === null ? appears : moves;
  return message(text, {
    endpoint: printedName(index, endpoint),
    from: from === null ? '' : printedName(index, from),
    to: to === null ? '' : printedName(index, to),
    time: takes === null ? '' : durationText(takes),
    why,
  });
}

/**
 * A scenario in the documented JSON format of the command line, with names instead of ids. The top
 * level has the state of the worst side. `sides` lists all sides of a partition, `steps` the steps
 * of a saved scenario. The state is then that after the last step.
 */
export function scenarioJson(
  index: TopologyIndex,
  report: ScenarioReport,
  steps: readonly StepResult[],
  language: Language,
  other?: OtherResult,
) {
  return {
    ...partitionSideJson(index, worstPartitionSide(report), language),
    heldTwice: report.heldTwice.map((id) => printedName(index, id)),
    condition: conditionJson(index, language),
    assumes: other === undefined ? null : resultUnderAssumptionsJson(other, language),
    ...(report.sides.length > 1 && {
      sides: report.sides.map((side) => ({
        hosts: side.state.hosts.map((id) => printedName(index, id)),
        place: side.place === null ? null : renderMessage(side.place, language),
        ...partitionSideJson(index, side, language),
      })),
    }),
    ...(steps.length > 0 && {
      steps: steps.map(({ step, report: told }) => ({
        action: step.action,
        targets: step.targets,
        text: renderMessage(scenarioStepClause(index, step), language),
        api: told.api,
        sentence: renderMessage(told.sentence, language),
        moves: told.sides.flatMap(({ moves }) =>
          moves.map((move) => vipMoveJson(index, move, language)),
        ),
      })),
    }),
  };
}

function resultUnderAssumptionsJson({ report, ...dependence }: OtherResult, language: Language) {
  const { state } = worstPartitionSide(report);
  return {
    ...assumedFactsJson(dependence, language),
    api: state.api,
    reads: state.reads,
    cause: state.cause,
    sentence: renderMessage(report.sentence, language),
  };
}

function worstPartitionSide({ sides }: ScenarioReport): SideReport {
  const [worst] = sides.toSorted(
    (a, b) => worstFirst.indexOf(a.state.api) - worstFirst.indexOf(b.state.api),
  );
  if (worst === undefined) throw new RangeError('there is always a side');
  return worst;
}

function vipMoveJson(index: TopologyIndex, move: AddressMove, language: Language) {
  const { endpoint, from, to, takes, why } = move;
  return {
    endpoint: printedName(index, endpoint),
    from: from === null ? null : printedName(index, from),
    to: to === null ? null : printedName(index, to),
    seconds: takes,
    why: renderMessage(why, language),
  };
}

function partitionSideJson(index: TopologyIndex, side: SideReport, language: Language) {
  const { state, sentence, moves, unmoved, interruptions, consequences } = side;
  const name = (id: string): string => printedName(index, id);
  const nameOrNull = (id: string | null): string | null => (id === null ? null : name(id));
  const clusters = state.etcd.map(({ cluster, voters, up, unreachable, quorum }) => ({
    cluster: name(cluster),
    voters,
    up,
    ...(unreachable !== undefined && { unreachable }),
    quorum,
  }));
  const [etcd = { voters: 0, up: 0, quorum: false }] = clusters;
  const holders = state.vipHolders.flatMap(({ holder }) => (holder === null ? [] : [name(holder)]));
  return {
    api: state.api,
    reads: state.reads,
    cause: state.cause,
    causes: state.causes,
    failingShare: state.failingShare,
    etcd: { voters: etcd.voters, up: etcd.up, quorum: etcd.quorum },
    etcdClusters: clusters,
    usableControlPlanes: state.usableControlPlanes.map(name),
    vipHolder: holders[0] ?? null,
    vipHolders: state.vipHolders.map(({ endpoint, holder }) => ({
      endpoint: name(endpoint),
      holder: nameOrNull(holder),
    })),
    controllers: state.controllers,
    sentence: renderMessage(sentence, language),
    moves: moves.map((move) => vipMoveJson(index, move, language)),
    unmoved: unmoved.map(({ endpoint, holder }) => ({
      endpoint: name(endpoint),
      holder: name(holder),
    })),
    interruptions: interruptions.map(({ what, takes }) => ({
      what: renderMessage(what, language),
      seconds: takes,
    })),
    ...(side.lostServices.length > 0 && {
      lostServices: side.lostServices.map(({ name: shown, kind, hosts, isRunning }) => ({
        name: renderMessage(shown, language),
        kind,
        state: isRunning ? 'unreachable' : 'down',
        hosts: hosts.map(name),
      })),
    }),
    ...(side.lacksApiName && { resolvesApiName: false }),
    consequences: consequences.map((each) => renderMessage(each, language)),
  };
}
