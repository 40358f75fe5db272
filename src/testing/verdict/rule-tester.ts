import { describe, expect, it } from 'vitest';
import { computeTolerance } from '../../verdict/analysis/compute-tolerance.ts';
import { toleranceKinds } from '../../verdict/analysis/verdict.ts';
import { ruleContext } from '../../verdict/diagnostics/context.ts';
import {
  diagnosticKey,
  type Diagnostic,
  type Fix,
  type Severity,
} from '../../verdict/diagnostics/diagnostic.ts';
import { applyFix, fixFor, isImprovement } from '../../verdict/diagnostics/fix.ts';
import type { Rule } from '../../verdict/diagnostics/rule.ts';
import { runDiagnostics, runRule } from '../../verdict/diagnostics/run.ts';
import { buildBundle } from '../../bundle/bundle.ts';
import { indexTopology, type TopologyIndex } from '../../design/graph/topology-index.ts';
import {
  languages,
  renderMessage,
  verbatim,
  type MessageValue,
} from '../../design/model/message.ts';
import { parseTopology } from '../../design/model/parsing/parse-topology.ts';
import { releasesReadOn } from '../../design/model/releases/kubernetes.ts';
import type { Topology } from '../../design/model/topology.ts';
import type { TopologyBuilder } from '../topology-builder.ts';

export interface ExpectedDiagnostic {
  readonly messageId: string;
  readonly severity?: Severity;
  /** The ids of the elements that the problem is about, the main one first. */
  readonly targets?: readonly string[];
  /** The expected placeholder values of the message. Keys that are not listed are not compared. */
  readonly data?: Readonly<Record<string, string | number>>;
}

export interface ValidCase {
  readonly name: string;
  readonly topology: TopologyBuilder;
}

export interface InvalidCase extends ValidCase {
  /** The problems that the rule must report, in document order. */
  readonly diagnostics: readonly ExpectedDiagnostic[];
  /** Kind of the fix that every problem offers, or `none`. */
  readonly fix: Fix['kind'] | 'none';
  /** Further checks of the fixed design. */
  readonly fixed?: (topology: Topology) => void;
}

/**
 * Tests a rule with designs that it must accept and designs that it must reject. Each rejected
 * design is then fixed, one problem at a time. The fix must be accepted, and the result must be a
 * valid design without problems of this rule. No rule may report a new problem of the same or a
 * higher severity.
 */
export function ruleTester(
  rule: Rule,
  cases: { readonly valid: readonly ValidCase[]; readonly invalid: readonly InvalidCase[] },
): void {
  describe(`rule ${rule.id}`, () => {
    it.each(cases.valid.map((each) => [each.name, each] as const))('accepts %s', (_, each) => {
      expect(diagnosticsOf(rule, each.topology.build())).toEqual([]);
    });

    it.each(cases.invalid.map((each) => [each.name, each] as const))('rejects %s', (_, each) => {
      const found = diagnosticsOf(rule, each.topology.build());
      expect(
        found.map((diagnostic, i) => pickExpectedFields(diagnostic, each.diagnostics[i])),
      ).toEqual(each.diagnostics);
      for (const diagnostic of found) expectPlaceholdersFilled(rule, diagnostic);
    });

    const fixed = cases.invalid.filter(({ fix }) => fix !== 'none');
    it.each(fixed.map((each) => [each.name, each] as const))('fixes %s', (_, each) => {
      const after = fixEverything(rule, each.topology.build(), each.fix);
      expect(diagnosticsOf(rule, after)).toEqual([]);
      each.fixed?.(after);
    });

    const unfixed = cases.invalid.filter(({ fix }) => fix === 'none');
    it.each(unfixed.map((each) => [each.name, each] as const))('has no fix for %s', (_, each) => {
      const found = diagnosticsOf(rule, each.topology.build());
      expect(found.map(({ fixable }) => fixable)).not.toContain(true);
    });

    const messageIds = Object.keys(rule.says);
    it('has a rejected case for every message', () => {
      const shown = new Set(
        cases.invalid.flatMap(({ diagnostics }) => diagnostics.map(({ messageId }) => messageId)),
      );
      expect(messageIds.filter((messageId) => !shown.has(messageId))).toEqual([]);
    });
  });
}

function diagnosticsOf(rule: Rule, topology: Topology): Diagnostic[] {
  return runRule(rule, ruleContext(indexTopology(topology), { today: releasesReadOn }));
}

function fixEverything(rule: Rule, start: Topology, kind: InvalidCase['fix']): Topology {
  let current = start;
  const rounds = diagnosticsOf(rule, start).length;
  for (let round = 0; round < rounds; round += 1) {
    const index = indexTopology(current);
    const [diagnostic] = diagnosticsOf(rule, current);
    if (diagnostic === undefined) break;
    const fix = fixFor(index, diagnostic);
    expect(fix?.kind, `fix of ${diagnosticKey(diagnostic)}`).toBe(kind);
    const fixed = fix && applyFix(current, fix);
    expect(fixed, `${diagnosticKey(diagnostic)}: an edit was refused`).toBeDefined();
    if (fix === undefined || fixed === undefined) break;
    for (const language of languages) {
      expect(renderMessage(fix.label, language)).not.toMatch(/\{\w+\}/);
    }
    expect(parseTopology(JSON.parse(JSON.stringify(fixed)))).toMatchObject({ ok: true });
    const [before, after] = [index, indexTopology(fixed)].map((each) => runDiagnostics(each));
    expect(
      changedInfrastructureFacts(current, fixed),
      `claims of ${diagnosticKey(diagnostic)}`,
    ).toEqual([]);
    expect(
      regressionsOf(index, indexTopology(fixed)),
      `losses after ${diagnosticKey(diagnostic)}`,
    ).toEqual([]);
    expect(
      isImprovement(diagnostic, before ?? [], after ?? []) ||
        (after ?? []).filter(newDiagnosticFilter(before ?? [])),
      `new diagnostics after ${diagnosticKey(diagnostic)}`,
    ).toBe(true);
    current = fixed;
  }
  return current;
}

/**
 * Lists the facts about existing hosts and networks, such as disk latency, that a fix changed. A
 * fix must not do that: no exported file makes them true, so it would only hide the problem.
 */
function changedInfrastructureFacts(before: Topology, after: Topology): string[] {
  const hosts = new Map(before.hosts.map((host) => [host.id, host]));
  const isSame = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);
  return [
    ...(['dhcpRanges', 'dnsServers', 'roundTripTimes'] as const).filter(
      (key) => !isSame(before.network[key], after.network[key]),
    ),
    ...after.hosts.flatMap((host) => {
      const old = hosts.get(host.id);
      if (old === undefined) return [];
      const changed = (['timeSync', 'fsyncP99', 'storage'] as const).filter(
        (key) => !isSame(old[key], host[key]),
      );
      const isPlaced = old.failureDomain === undefined && host.failureDomain !== undefined;
      return [...changed, ...(isPlaced ? ['failureDomain'] : [])].map((key) => `${host.id} ${key}`);
    }),
  ];
}

/**
 * Lists the regressions of a fix: a worse API state, lower failure tolerance, or files that are no
 * longer exported.
 */
function regressionsOf(before: TopologyIndex, after: TopologyIndex): string[] {
  const [old, now] = [computeTolerance(before), computeTolerance(after)];
  const states = ['unavailable', 'partial', 'degraded', 'available'];
  const absentFiles = ({ topology }: TopologyIndex): string[] =>
    buildBundle(topology, { language: 'en' }).absent.map(({ path }) => path);
  const absent = absentFiles(after);
  // Most fixed designs lack no file. They need no second bundle.
  const missing = new Set(absent.length === 0 ? [] : absentFiles(before));
  return [
    ...(states.indexOf(now.intact.api) < states.indexOf(old.intact.api) ? ['intact'] : []),
    ...toleranceKinds.filter(
      (kind) =>
        (now.tolerates[kind]?.tolerated ?? Infinity) < (old.tolerates[kind]?.tolerated ?? 0),
    ),
    ...absent.filter((path) => !missing.has(path)),
  ];
}

function newDiagnosticFilter(before: readonly Diagnostic[]): (diagnostic: Diagnostic) => boolean {
  const known = new Set(before.map(diagnosticKey));
  return (diagnostic) => !known.has(diagnosticKey(diagnostic));
}

function expectPlaceholdersFilled(rule: Rule, diagnostic: Diagnostic): void {
  const text = rule.says[diagnostic.messageId];
  expect(text, `message ${diagnostic.messageId}`).toBeDefined();
  if (text === undefined) return;
  // All placeholders must be filled. The test cases contain no braces of their own.
  for (const language of languages) {
    expect(renderMessage({ text, data: diagnostic.data }, language)).not.toMatch(/\{\w+\}/);
  }
  expect(renderMessage({ text, data: diagnostic.data }, 'en')).not.toMatch(miscounted);
}

/** Finds a plural after 1, for example “1 nodes” or “1 need”, but not after a name like “cp-1”. */
const miscounted = /(?<![\w.,/-])1 (?:(?!(?:ms|is|has|was|as|needs)\b)[a-z]+s|are|have|need)\b/;

function renderValue(value: MessageValue): string | number {
  return typeof value === 'object' ? renderMessage(verbatim(value), 'en') : value;
}

function pickExpectedFields(
  diagnostic: Diagnostic,
  expected: ExpectedDiagnostic | undefined,
): ExpectedDiagnostic {
  return {
    messageId: diagnostic.messageId,
    ...(expected?.severity === undefined ? {} : { severity: diagnostic.severity }),
    ...(expected?.targets === undefined ? {} : { targets: diagnostic.targets.map(({ id }) => id) }),
    ...(expected?.data === undefined
      ? {}
      : {
          data: Object.fromEntries(
            Object.keys(expected.data).map((key) => [key, renderValue(diagnostic.data[key] ?? '')]),
          ),
        }),
  };
}
