import { services, type ServiceAvailability } from '../verdict/analysis/exact/analysis.ts';
import { leastDowntime } from '../verdict/analysis/exact/availability-text.ts';
import { availabilityOf } from '../verdict/analysis/exact/availability.ts';
import { verdictForAnyPlacement } from '../verdict/analysis/decisive-locations.ts';
import { toleranceKinds, type ApiState, type Tolerance } from '../verdict/analysis/verdict.ts';
import { groupBy } from '../design/model/utils/group-by.ts';
import { judgeProblems } from '../verdict/judge/problems.ts';
import { severities } from '../verdict/diagnostics/diagnostic.ts';
import { ruleById } from '../verdict/diagnostics/registry.ts';
import type { TopologyIndex } from '../design/graph/topology-index.ts';
import { componentKinds } from '../design/model/topology.ts';
import { bestCaseVerdictOf } from '../verdict/statement/dependence.ts';
import { fullVerdictText } from '../verdict/statement/statement.ts';
import {
  serviceDowntime,
  type ComparisonRow,
  type DesignComparison,
  type DesignSummary,
  type Measure,
  type ComparedRule,
  type ToleranceFigure,
  type Trend,
} from './comparison.ts';
import { comparableDowntime } from './never-traded.ts';
import { unevenlyAssignedKinds, withoutLocations } from './shared-locations.ts';
import { judge } from '../verdict/judge/judge.ts';

/** The states of the API, from best to worst. */
const apiStates: readonly ApiState[] = ['available', 'degraded', 'partial', 'unavailable'];

/**
 * Compares two designs, or one before and after an edit. Pure, and never throws, however broken
 * they are.
 */
export function compareDesigns(a: TopologyIndex, b: TopologyIndex): DesignComparison {
  const [first, second] = [measureDesign(a), measureDesign(b)];
  // If one design assigns more of its hosts to zones (or racks, and so on) than the other, also
  // measure both without that kind of failure domain. Otherwise the less detailed design would look
  // better.
  const uneven = unevenlyAssignedKinds(a, b);
  const [one, other] =
    uneven.size === 0
      ? [first, second]
      : [
          measureDesign(withoutLocations(a, [...uneven.keys()])),
          measureDesign(withoutLocations(b, [...uneven.keys()])),
        ];
  const trendFor = (measure: Measure): Trend => {
    const ofLocations = measure.of === 'tolerance' ? uneven.get(measure.kind) : undefined;
    if (ofLocations !== undefined) return ofLocations;
    const [shared, whole] = [trendOf(measure, one, other), trendOf(measure, first, second)];
    if (shared === whole) return whole;
    // A copy without its zones can have problems that its design lacks, such as a missed goal.
    if (measure.of === 'diagnostics') return whole === 'worse' ? 'different' : whole;
    return shared === 'worse' ? shared : 'different';
  };
  const rows = measuresOf(first.summary, second.summary).map((measure): ComparisonRow => ({
    measure,
    trend: trendFor(measure),
  }));
  return {
    a: first.summary,
    b: second.summary,
    rows,
    rules: compareRuleCounts(first.rules, second.rules),
    regressions: rows.flatMap(({ measure, trend }) =>
      trend === 'worse' && isRegressionMeasure(measure) ? [measure] : [],
    ),
  };
}

/** The problems of each rule. */
type RuleProblems = ReadonlyMap<string, readonly Pick<ComparedRule, 'severity'>[]>;

interface MeasuredDesign {
  readonly index: TopologyIndex;
  readonly summary: DesignSummary;
  readonly rules: RuleProblems;
  /** The number of errors that are only causes of a red verdict. */
  readonly risks: number;
}

function measureDesign(index: TopologyIndex): MeasuredDesign {
  const { topology } = index;
  const verdict = verdictForAnyPlacement(index);
  const { diagnostics } = judgeProblems(index);
  const rules = groupBy(diagnostics, ({ rule }) => rule);
  const summary: DesignSummary = {
    name: topology.metadata.name,
    verdict: fullVerdictText(judge(index)),
    api: verdict.intact.api,
    tolerates: recordFromKeys(toleranceKinds, (kind) => toleranceFigureOf(verdict.tolerates[kind])),
    availability: services.map((service) => availabilityOf(index, service)),
    hosts: topology.hosts.length,
    components: recordFromKeys(
      componentKinds,
      (kind) => topology.components.filter((each) => each.kind === kind).length,
    ),
    diagnostics: recordFromKeys(
      severities,
      (severity) => diagnostics.filter((each) => each.severity === severity).length,
    ),
    better: bestCaseVerdictOf(index),
  };
  return { index, summary, rules, risks: diagnostics.filter(({ isRisk }) => isRisk).length };
}

function toleranceFigureOf(tolerance: Tolerance | null): ToleranceFigure | null {
  if (tolerance === null) return null;
  const { tolerated, elements, exhaustive } = tolerance;
  return { tolerated, elements, exhaustive };
}

function recordFromKeys<K extends string, V>(
  keys: readonly K[],
  valueOf: (key: K) => V,
): Record<K, V> {
  return Object.fromEntries(keys.map((key) => [key, valueOf(key)])) as Record<K, V>;
}

function measuresOf(a: DesignSummary, b: DesignSummary): readonly Measure[] {
  return [
    { of: 'api' },
    ...toleranceKinds
      .filter((kind) => a.tolerates[kind] !== null || b.tolerates[kind] !== null)
      .map((kind) => ({ of: 'tolerance', kind }) as const),
    ...services.map((service) => ({ of: 'downtime', service }) as const),
    { of: 'hosts' },
    ...componentKinds
      .filter((kind) => a.components[kind] > 0 || b.components[kind] > 0)
      .map((kind) => ({ of: 'components', kind }) as const),
    ...severities.map((severity) => ({ of: 'diagnostics', severity }) as const),
  ];
}

function trendOf(measure: Measure, first: MeasuredDesign, second: MeasuredDesign): Trend {
  const [a, b] = [first.summary, second.summary];
  switch (measure.of) {
    case 'api':
      return fewerIsBetter(apiStates.indexOf(a.api), apiStates.indexOf(b.api));
    case 'tolerance':
      return toleranceTrend(a.tolerates[measure.kind], b.tolerates[measure.kind]);
    case 'downtime': {
      const { service } = measure;
      const trend = downtimeTrend(serviceDowntime(a, service), serviceDowntime(b, service));
      return trend === 'worse' && isLikelyMoreAvailable(first, second) ? 'different' : trend;
    }
    case 'hosts':
      return a.hosts === b.hosts ? 'equal' : 'different';
    case 'components':
      return a.components[measure.kind] === b.components[measure.kind] ? 'equal' : 'different';
    case 'diagnostics': {
      const trend = fewerIsBetter(a.diagnostics[measure.severity], b.diagnostics[measure.severity]);
      const isMoreErrors = trend === 'worse' && measure.severity === 'error';
      return isMoreErrors && addsOnlyCauses(first, second) ? 'different' : trend;
    }
  }
}

/**
 * Whether `a` is red already, and `b` only has more causes of a red verdict. A partial repair can
 * bring more of them to light, so the tolerances decide whether `b` is worse.
 */
function addsOnlyCauses(a: MeasuredDesign, b: MeasuredDesign): boolean {
  const otherErrors = ({ summary, risks }: MeasuredDesign): number =>
    summary.diagnostics.error - risks;
  return judge(a.index).colour === 'red' && otherErrors(b) <= otherErrors(a);
}

/**
 * Compares tolerance `b` with `a`. A figure that is not `exhaustive` is only a lower bound, so it
 * is never called equal to or lower than the other.
 */
function toleranceTrend(a: ToleranceFigure | null, b: ToleranceFigure | null): Trend {
  if (a === null || b === null) return a === b ? 'equal' : 'different';
  if (b.tolerated > a.tolerated && a.exhaustive) return 'better';
  // Surviving the loss of all storage arrays is no worse if fewer arrays are in use.
  if (b.tolerated < a.tolerated && b.exhaustive && b.tolerated < b.elements) return 'worse';
  const same = a.tolerated === b.tolerated && a.exhaustive && b.exhaustive;
  return same ? 'equal' : 'different';
}

function downtimeTrend(a: ServiceAvailability | null, b: ServiceAvailability | null): Trend {
  if (a === null || b === null) return a === b ? 'equal' : 'different';
  const more = b.own.minutesPerYear - a.own.minutesPerYear;
  if (Math.abs(more) < leastDowntime) return 'equal';
  return more < 0 ? 'better' : 'worse';
}

/**
 * Whether `b` has less `comparableDowntime`, by which repairs are chosen. The stated downtime can
 * rise all the same, because it assumes the bad answer to each open question.
 */
function isLikelyMoreAvailable(a: MeasuredDesign, b: MeasuredDesign): boolean {
  return (comparableDowntime(b.index) ?? 1) < (comparableDowntime(a.index) ?? 0);
}

function fewerIsBetter(a: number, b: number): Trend {
  if (a === b) return 'equal';
  return b < a ? 'better' : 'worse';
}

function isRegressionMeasure(measure: Measure): boolean {
  return measure.of === 'diagnostics' ? measure.severity === 'error' : true;
}

function compareRuleCounts(a: RuleProblems, b: RuleProblems): readonly ComparedRule[] {
  const rows = [...new Set([...a.keys(), ...b.keys()])].map((rule): ComparedRule => {
    const [inA, inB] = [a.get(rule) ?? [], b.get(rule) ?? []];
    const severity =
      severities.find((each) => [...inA, ...inB].some((found) => found.severity === each)) ??
      'info';
    const counts = { a: inA.length, b: inB.length };
    const title = ruleById.get(rule)?.title ?? { en: rule };
    return { rule, title, severity, ...counts, trend: fewerIsBetter(counts.a, counts.b) };
  });
  return severities.flatMap((severity) => rows.filter((row) => row.severity === severity));
}
