import { compareDesigns } from '../../advice/compare.ts';
import { applyFix } from '../../verdict/diagnostics/fix.ts';
import {
  diagnosticKey,
  severities,
  type Diagnostic,
  type Fix,
  type Severity,
} from '../../verdict/diagnostics/diagnostic.ts';
import type { Rule } from '../../verdict/diagnostics/rule.ts';
import { judgeProblems, judgeRule } from '../../verdict/judge/problems.ts';
import { describeDiff, type ChangeDescription } from '../../design/diff/describe-diff.ts';
import { diffTopologies } from '../../design/diff/diff-topologies.ts';
import { indexTopology, type TopologyIndex } from '../../design/graph/topology-index.ts';
import type { Localized, MessageData } from '../../design/model/message.ts';
import { releasesReadOn } from '../../design/model/releases/kubernetes.ts';
import type { Topology } from '../../design/model/topology.ts';
import { encodeTopology } from '../../design/persistence/encoded-topology.ts';

export type FixKind = Fix['kind'] | 'none';

/** A rule together with the designs from its tests in which it reports a problem. */
export interface ProvenRule {
  readonly rule: Rule;
  readonly invalid: readonly {
    readonly topology: Topology;
    /** The kind of fix that is offered. */
    readonly fix: FixKind;
  }[];
}

/** The label of a fix, with placeholder values from the first test design that gets this fix. */
export interface FixExample {
  readonly kind: Fix['kind'];
  readonly text: Localized;
  readonly data: MessageData;
}

export interface DesignExample {
  /** The design, encoded as in a share link. */
  readonly design: string;
  /** Ids of the shapes with the problem. In the good design, also of those that differ. */
  readonly marked: readonly string[];
}

/** The examples on a rule's help page, as plain data computed from the rule's test designs. */
export interface RuleExample {
  readonly bad: DesignExample;
  /** The same design after the fix. Null without a fix, or if the fix is not enough. */
  readonly good: DesignExample | null;
  /** What the fix changed. */
  readonly changes: readonly ChangeDescription[];
  /** Data of the first problem with each message, by message id. */
  readonly messages: Readonly<Record<string, MessageData>>;
  /** Severities of the problems in the rule's test designs, highest first. */
  readonly severities: readonly Severity[];
  readonly fixes: readonly FixExample[];
  /** Whether any of the rule's invalid test designs has no fix. */
  readonly someUnfixed: boolean;
}

/**
 * Computes the examples for a rule's help page.
 *
 * @throws if the rule has no invalid test design
 */
export function ruleExampleOf({ rule, invalid }: ProvenRule): RuleExample {
  const [first] = invalid;
  if (first === undefined) throw new Error(`${rule.id} has no rejected design`);
  const reported = invalid.map(({ topology }) => runRuleOn(rule, topology));
  const [ofFirst = [], all] = [reported[0], reported.flat()];
  const good = first.fix === 'none' ? null : fixedDesignOf(rule, first.topology, ofFirst);
  const changes = good === null ? [] : changesBetween(first.topology, good);
  const targets = ofFirst.flatMap((diagnostic) => diagnostic.targets.map(({ id }) => id));
  return {
    bad: designExample(first.topology, targets),
    good: good && designExample(good, [...targets, ...changes.flatMap(({ id }) => id ?? [])]),
    changes,
    messages: sampleMessageData(rule, all),
    severities: severities.filter((each) => all.some(({ severity }) => severity === each)),
    fixes: fixExamplesOf(all),
    someUnfixed: invalid.some(({ fix }) => fix === 'none'),
  };
}

function changesBetween(before: Topology, after: Topology): readonly ChangeDescription[] {
  const changes = describeDiff(diffTopologies(before, after), before, after);
  // Omit changed links if elements changed too, because they follow from those changes.
  const elements = changes.filter(({ group }) => group !== 'links');
  return elements.length === 0 ? changes : elements;
}

function designExample(topology: Topology, concerned: readonly string[]): DesignExample {
  const { links, etcdClusters } = topology;
  const marked = concerned.flatMap((id) => {
    const link = links.find((each) => each.id === id);
    const cluster = etcdClusters.find((each) => each.id === id);
    if (link !== undefined) return [link.from, link.to];
    return cluster?.members.map(({ component }) => component) ?? [id];
  });
  return { design: encodeTopology(topology), marked: [...new Set(marked)] };
}

/**
 * Returns the bad design after the rule's fixes, or null if they do not improve it. A valid test
 * design is no substitute, because it can be worse: with all hosts in one zone, no rule reports an
 * isolated zone.
 */
function fixedDesignOf(
  rule: Rule,
  bad: Topology,
  problems: readonly Diagnostic[],
): Topology | null {
  const fixed = applyAllFixes(rule, bad, problems);
  return fixed !== undefined && hasNoRegression(fixed, bad) ? fixed : null;
}

/** Whether a design has no new problem, and survives at least as much. */
function hasNoRegression(fixed: Topology, bad: Topology): boolean {
  const [before, after] = [indexTopology(bad), indexTopology(fixed)];
  const known = new Set(problemKeysOf(before));
  return (
    compareDesigns(before, after).regressions.length === 0 &&
    problemKeysOf(after).every((key) => known.has(key))
  );
}

function problemKeysOf(index: TopologyIndex): string[] {
  const { diagnostics, gaps } = judgeProblems(index, { today: releasesReadOn });
  return [...diagnostics, ...gaps].map(diagnosticKey);
}

/**
 * Returns the design after all problems of the rule are fixed. Undefined if an edit is rejected.
 */
function applyAllFixes(
  rule: Rule,
  start: Topology,
  problems: readonly Diagnostic[],
): Topology | undefined {
  let [current, [next]] = [start, problems];
  for (let round = 0; next !== undefined && round < problems.length; round += 1) {
    const fixed = next.fix && applyFix(current, next.fix);
    if (fixed === undefined) return undefined;
    current = fixed;
    [next] = runRuleOn(rule, current);
  }
  return next === undefined ? current : undefined;
}

function runRuleOn(rule: Rule, topology: Topology): readonly Diagnostic[] {
  return judgeRule(indexTopology(topology), rule, { today: releasesReadOn });
}

/** The data of the first problem with each message, sorted as in `rule.says`. */
function sampleMessageData(rule: Rule, all: readonly Diagnostic[]): Record<string, MessageData> {
  return Object.fromEntries(
    Object.keys(rule.says).flatMap((id) => {
      const found = all.find(({ messageId }) => messageId === id);
      return found === undefined ? [] : [[id, found.data]];
    }),
  );
}

function fixExamplesOf(all: readonly Diagnostic[]): FixExample[] {
  const labels = new Map<string, FixExample>();
  for (const { fix } of all) {
    if (fix === undefined || labels.has(fix.label.text.en)) continue;
    const { text, data = {} } = fix.label;
    labels.set(text.en, { kind: fix.kind, text, data });
  }
  return [...labels.values()];
}
