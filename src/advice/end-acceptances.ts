import type { Command } from '../design/commands/command.ts';
import { isUnfinished } from '../design/graph/sketch.ts';
import type { TopologyIndex } from '../design/graph/topology-index.ts';
import { isAcceptance } from '../design/model/requirements/waivers.ts';
import type { Topology, Waiver } from '../design/model/topology.ts';
import { undatedCheckOf } from '../verdict/diagnostics/run.ts';
import { judge } from '../verdict/judge/judge.ts';
import { survivalWithSettledLosses } from '../verdict/judge/settled-losses.ts';
import { questionOf, type FactAnswer } from '../verdict/unknown/questions.ts';
import { rulesToCover } from './accept-loss.ts';
import { designAfter } from './next-changes.ts';

type Acceptance = Waiver & { readonly element: string };

/** Work limit: an acceptance stays if its loss is not ruled out after this many answers. */
const mostAnswers = 60;

/**
 * The commands that remove the acceptances of repaired losses. A red verdict and an incomplete
 * design end nothing, because an edit often passes through them.
 */
export function endNeedlessAcceptances(index: TopologyIndex): Command[] {
  const { waivers: stored } = index.topology.checks;
  if (!stored.some(isAcceptance) || isUnfinished(index) || isBroken(index)) return [];
  // An accepted room stays fatal if an accepted hypervisor in it has become the cause.
  const { fatal } = judge(index);
  const waivers = stored.filter(
    (each) => !isAcceptance(each) || fatal.includes(each.element) || isOnlyHidden(index, each),
  );
  return waivers.length === stored.length
    ? []
    : [{ type: 'update-settings', part: 'checks', patch: { waivers } }];
}

/** The design after `endNeedlessAcceptances`. */
export function withoutNeedlessAcceptances(index: TopologyIndex): Topology {
  return designAfter(index, { commands: endNeedlessAcceptances(index) }).topology;
}

function isBroken(index: TopologyIndex): boolean {
  const { colour, state } = judge(index);
  return colour === 'red' || state === 'down';
}

/** Whether some answers to the open questions would bring back the risk that was accepted. */
function isOnlyHidden(start: TopologyIndex, acceptance: Acceptance): boolean {
  let tried = 0;
  const mayReturn = (index: TopologyIndex): boolean =>
    nextAnswers(index, acceptance).some((answer) => {
      tried += 1;
      if (tried > mostAnswers) return true;
      const answered = designAfter(index, answer);
      // A red verdict names a loss that nobody has accepted.
      if (isBroken(answered)) return false;
      const isFatal = judge(answered).fatal.includes(acceptance.element);
      return (isFatal && !hasOtherCause(answered, acceptance)) || mayReturn(answered);
    });
  return mayReturn(start);
}

/** The answers to the first open question that has any, worst first. */
function nextAnswers(index: TopologyIndex, { covers }: Acceptance): readonly FactAnswer[] {
  for (const unknown of survivalWithSettledLosses(index).facts) {
    // Without `covers`, a new cause such as a site's link cannot be told from the accepted one.
    if (covers === undefined && unknown.fact !== 'location') continue;
    const { answers = [] } = questionOf(index, unknown) ?? {};
    if (answers.length > 0) return answers.toReversed();
  }
  return [];
}

/** Whether a problem that the acceptance covers is gone, and another one causes the loss. */
function hasOtherCause(index: TopologyIndex, { covers }: Acceptance): boolean {
  if (covers === undefined) return false;
  const open = rulesToCover(index);
  const reported = new Set([...open, ...undatedCheckOf(index).waived.map(({ rule }) => rule)]);
  return covers.some((rule) => !reported.has(rule)) && open.some((rule) => !covers.includes(rule));
}
