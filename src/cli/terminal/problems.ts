import { isFixedByRepair } from '../../advice/corrections.ts';
import {
  localizedTexts,
  message,
  renderMessage,
  type Message,
} from '../../design/model/message.ts';
import { isAcceptance } from '../../design/model/requirements/waivers.ts';
import { groupBy } from '../../design/model/utils/group-by.ts';
import { causeHeadingOf, problemLabelOf } from '../../report/problem-label.ts';
import type { Diagnostic } from '../../verdict/diagnostics/diagnostic.ts';
import { ruleById } from '../../verdict/diagnostics/registry.ts';
import { describeConditionalProblem, diagnosticTextsOf } from '../../verdict/diagnostics/render.ts';
import { groupByLoss } from '../../verdict/diagnostics/same-loss.ts';
import { findUnusedWaivers, type Checked } from '../check/checked.ts';
import { labelWithSideEffects } from '../edit/offer-effects.ts';
import { printedName } from '../names.ts';
import type { TerminalEntry, TerminalSection } from './layout.ts';
import { shortNameList } from './short-list.ts';
import { applyChoices, type ReportedDesign } from './shown-design.ts';

const texts = localizedTexts({
  title: '{title} [{rule}]',
  heading: '{heading}:',
  possible: 'Possible problem',
  waived: 'Waived',
  fix: 'Fix: {remedy}',
  about: 'Affects: {names}',
  also: '{problem} [{rule}]',
  same: 'The same applies to {names}.',
  related: 'Related {grade}: {title} ({names}) [{rule}]',
  regraded: 'Default severity: {from}. Changed because: {reason}',
  because: 'Waived because: {reason}',
  unused: 'Unused waivers: {rules}',
  unusedAcceptance:
    'Once you have fixed a risk, delete its waiver. Otherwise the waiver will hide the risk if it comes back.',
});

const grades = localizedTexts({ error: 'error', warning: 'warning', info: 'note' });
const tones = { error: 'red', warning: 'amber', info: 'strong' } as const;

export interface ProblemListOptions {
  /** Whether each problem gets its own section, including the notes that fold. */
  readonly isVerbose?: boolean;
  /** Whether to print the commands that apply fixes. */
  readonly hasCommands?: boolean;
}

/** Whether `check` prints a problem only with `--verbose`. */
export const isFolded = ({ fold, isCause }: Diagnostic): boolean => Boolean(fold) && !isCause;

/** All problems in full: the cause of the verdict, the others by severity, and the possible ones. */
export function allProblemSections(
  design: ReportedDesign,
  options: ProblemListOptions,
): TerminalSection[] {
  const { index, diagnostics, gaps, conditional } = design.checked;
  const { isVerbose = false } = options;
  const shown = diagnostics.filter((each) => isVerbose || !isFolded(each));
  const byRank = groupBy(shown, (each) =>
    each.isCause ? 'cause' : each.severity === 'error' ? 'error' : 'other',
  );
  const [causes = [], errors = [], others = []] = (['cause', 'error', 'other'] as const).map(
    (rank) => problemSections(design, byRank.get(rank) ?? [], options),
  );
  const heading = message(texts.heading, { heading: causeHeadingOf(index) });
  const values = gaps.filter(({ severity }) => isVerbose || severity !== 'info');
  return [
    ...causes.map((section, at) => [at === 0 && heading, ...section]),
    ...errors,
    ...others,
    ...conditional.map((each): TerminalSection => {
      const below = [describeConditionalProblem(each)];
      return [{ label: texts.possible, tone: 'amber', head: titleOf(each), below }];
    }),
    ...waiverSections(design.checked, isVerbose),
    ...problemSections(design, values, options),
  ];
}

/** One section for each problem, or for several that have the same cause. */
export function problemSections(
  design: ReportedDesign,
  problems: readonly Diagnostic[],
  { isVerbose = false, hasCommands = true }: ProblemListOptions = {},
): TerminalSection[] {
  const groups = isVerbose ? problems.map((each): Group => [each]) : groupByCause(problems);
  return groups.map((group, at) => {
    const [first] = group;
    const isLastOfRule = groups.findLastIndex(([{ rule }]) => rule === first.rule) === at;
    const below = [
      ...problemDetails(design.checked.index, group, isVerbose),
      hasCommands && isLastOfRule && fixCommand(design, first.rule),
    ];
    const tone = first.isGap ? 'strong' : tones[first.severity];
    return [{ label: problemLabelOf(first), tone, head: titleOf(first), below }];
  });
}

/** The command that applies all fixes of a rule. A lost host or zone gets a repair instead. */
function fixCommand(design: ReportedDesign, rule: string): TerminalEntry {
  const { index, diagnostics, gaps } = design.checked;
  const problems = [...diagnostics, ...gaps].filter((each) => each.rule === rule);
  if (problems.some(isFixedByRepair)) return undefined;
  const fixes = problems.flatMap(({ fix }) => fix ?? []);
  const [first] = fixes;
  if (first === undefined) return undefined;
  const commands = fixes.flatMap((each) => each.commands);
  return applyChoices(design, [
    { id: rule, label: labelWithSideEffects(index, first.label, commands) },
  ]);
}

function waiverSections(checked: Checked, isVerbose: boolean): TerminalSection[] {
  const { index, waived } = checked;
  const unused = findUnusedWaivers(checked);
  const rules = unused.map(({ rule, element }) =>
    element === undefined ? rule : `${rule} (${printedName(index, element)})`,
  );
  return [
    ...waived.map((each): TerminalSection => {
      const { message: says, remediation: remedy } = diagnosticTextsOf(each);
      const below = [
        says,
        isVerbose && message(texts.about, { names: targetNames(index, each.targets) }),
        isVerbose && message(texts.fix, { remedy }),
        message(texts.because, { reason: each.waiver?.reason ?? '' }),
      ];
      return [{ label: texts.waived, tone: 'strong', head: titleOf(each), below }];
    }),
    [
      rules.length > 0 && message(texts.unused, { rules }),
      unused.some(isAcceptance) && texts.unusedAcceptance,
    ],
  ];
}

/** A problem, and those with the same cause. */
type Group = readonly [Diagnostic, ...Diagnostic[]];

/** Joins the problems about one loss, as the page does, and those that a rule repeats for several elements. */
function groupByCause(problems: readonly Diagnostic[]): Group[] {
  const byLoss = groupByLoss(problems, (each) => ({
    ...each,
    restatesLoss: ruleById.get(each.rule)?.restatesLoss,
  }));
  const byKind = groupBy([...byLoss], ([{ rule, messageId, severity, waiver }]) =>
    JSON.stringify([rule, messageId, severity, waiver]),
  );
  return Array.from(byKind.values(), ([[first, same], ...others]) => [
    first,
    ...same,
    ...others.flat(2),
  ]);
}

function titleOf(problem: Diagnostic): Message {
  return message(texts.title, { title: diagnosticTextsOf(problem).title, rule: problem.rule });
}

/**
 * A related error keeps its own sentence, unless it restates the loss. The others show only their
 * rule and elements.
 */
function problemDetails(
  index: Checked['index'],
  [first, ...related]: Group,
  isVerbose: boolean,
): TerminalSection {
  const { message: says, remediation: remedy } = diagnosticTextsOf(first);
  const names = targetNames(index, first.targets);
  const isNamed = names.some((name) => renderMessage(says, 'en').includes(name));
  const hasSentence = ({ rule, severity, isGap }: Diagnostic): boolean =>
    severity === 'error' && !isGap && ruleById.get(rule)?.restatesLoss !== true;
  const lesser = groupBy(
    related.filter((each) => !hasSentence(each)),
    ({ rule }) => rule,
  );
  return [
    says,
    ...related.filter(hasSentence).map((each) => {
      const [problem, { rule }] = [diagnosticTextsOf(each).message, each];
      return rule === first.rule ? problem : message(texts.also, { problem, rule });
    }),
    (isVerbose || !isNamed) && message(texts.about, { names }),
    ...Array.from(lesser, ([rule, same]) => {
      const firstTargets = same.map(({ targets }) => targets[0]);
      const { title } = diagnosticTextsOf(same[0]);
      const others = shortNameList(targetNames(index, firstTargets));
      return rule === first.rule
        ? message(texts.same, { names: others })
        : message(texts.related, { grade: grades[same[0].severity], names: others, rule, title });
    }),
    first.waiver &&
      message(texts.regraded, { from: grades[first.waiver.from], reason: first.waiver.reason }),
    message(texts.fix, { remedy }),
  ];
}

/** The names of the elements that a problem is about. Several on one host get the host's name. */
function targetNames(
  index: Checked['index'],
  targets: readonly Diagnostic['targets'][0][],
): string[] {
  const byHost = groupBy(targets, ({ id }) => index.components.get(id)?.host ?? id);
  const ids = Array.from(byHost, ([host, [first, another]]) => (another ? host : first.id));
  return [...new Set(ids.map((id) => printedName(index, id)))];
}
