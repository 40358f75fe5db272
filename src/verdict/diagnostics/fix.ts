import { applyCommand } from '../../design/commands/apply.ts';
import type { Command } from '../../design/commands/command.ts';
import { indexTopology, type TopologyIndex } from '../../design/graph/topology-index.ts';
import type { Topology } from '../../design/model/topology.ts';
import { resolveRuleNeeds, ruleContext, type DiagnosticOptions } from './context.ts';
import { diagnosticKey, severities, type Diagnostic, type Fix } from './diagnostic.ts';
import { buildRuleFix } from './build-rule-fix.ts';
import { ruleById } from './registry.ts';
import { runDiagnostics } from './run.ts';
import { isAvailableWithoutFailures } from './support/survival.ts';

/** Returns the edit that fixes a problem in this topology, or undefined. */
export function fixFor(
  index: TopologyIndex,
  diagnostic: Diagnostic,
  options: DiagnosticOptions = {},
): Fix | undefined {
  const rule = ruleById.get(diagnostic.rule);
  if (rule === undefined) return undefined;
  const { each, of, name } = rule.scope;
  const elements = new Map(each(index).map((element) => [of(element).id, element]));
  const about = name === undefined ? [...elements.keys()] : diagnostic.targets.map(({ id }) => id);
  const checked = about.find((id) => elements.has(id));
  if (checked === undefined) return undefined;
  const element = elements.get(checked) as never;
  const facts = resolveRuleNeeds(rule, ruleContext(index, options), element);
  return facts && buildRuleFix(rule, facts, element, diagnostic);
}

/** The topology after a fix, or undefined if one of its edits is rejected. */
export function applyFix(topology: Topology, fix: Fix): Topology | undefined {
  let result = topology;
  for (const command of fix.commands) {
    const step = applyCommand(result, command);
    if (!step.ok) return undefined;
    result = step.topology;
  }
  return result;
}

export interface SafeFixes {
  readonly topology: Topology;
  /** The problems that the safe fixes solved, in the order of the fixes. */
  readonly resolved: readonly Diagnostic[];
  /** All edits in order, for one undo step. */
  readonly commands: readonly Command[];
}

/**
 * Applies the safe fixes one at a time, worst problem first, and runs all rules after each. A fix
 * is kept only if its problem is gone and it has caused no new problem of the same or a higher
 * severity. Fixes that help only together, for example links from three masters to etcd, are applied
 * together.
 */
export function fixAllSafe(topology: Topology): SafeFixes {
  let state = diagnoseDesign(topology);
  const resolved: Diagnostic[] = [];
  const commands: Command[] = [];
  for (;;) {
    const done = new Set(resolved.map(diagnosticKey));
    const fixable = state.diagnostics.filter(
      (each) => each.fix?.kind === 'safe' && !done.has(diagnosticKey(each)),
    );
    const steps = [...fixable.map((each) => [each]), ...(fixable.length > 1 ? [fixable] : [])];
    const before = state;
    const step = steps.find((diagnostics) => {
      state = tryFixes(before, diagnostics) ?? before;
      return state !== before;
    });
    if (step === undefined) return { topology: state.topology, resolved, commands };
    commands.push(...step.flatMap(({ fix }) => fix?.commands ?? []));
    const left = new Set(state.diagnostics.map(diagnosticKey));
    resolved.push(...fixable.filter((each) => !left.has(diagnosticKey(each))));
  }
}

interface Checked {
  readonly topology: Topology;
  readonly diagnostics: readonly Diagnostic[];
  readonly isUp: boolean;
}

function diagnoseDesign(topology: Topology): Checked {
  const index = indexTopology(topology);
  const context = ruleContext(index);
  const diagnostics = runDiagnostics(index);
  return { topology, diagnostics, isUp: isAvailableWithoutFailures(context) };
}

/** The design after the fixes of some problems, if that solves all of them and causes no new one. */
function tryFixes(before: Checked, diagnostics: readonly Diagnostic[]): Checked | undefined {
  let topology: Topology | undefined = before.topology;
  for (const { fix } of diagnostics) topology = topology && fix && applyFix(topology, fix);
  if (topology === undefined) return undefined;
  const after = diagnoseDesign(topology);
  // If the API was down before, ignore `-not-survived` problems. They were only hidden, so the fix
  // has not caused them.
  const caused = before.isUp
    ? after.diagnostics
    : after.diagnostics.filter(({ rule }) => !rule.endsWith('-not-survived'));
  const helps = diagnostics.every((each) => isImprovement(each, before.diagnostics, caused));
  return helps ? after : undefined;
}

/**
 * Whether a fix has removed its problem and caused no new one of the same or a higher severity. New
 * notes are accepted, because a better design often has more of them.
 */
export function isImprovement(
  fixed: Diagnostic,
  before: readonly Diagnostic[],
  after: readonly Diagnostic[],
): boolean {
  const known = new Set(before.map(diagnosticKey));
  const key = diagnosticKey(fixed);
  const limit = severities.indexOf(fixed.severity);
  return after.every(
    (diagnostic) =>
      diagnosticKey(diagnostic) !== key &&
      (known.has(diagnosticKey(diagnostic)) ||
        diagnostic.severity === 'info' ||
        severities.indexOf(diagnostic.severity) > limit),
  );
}
