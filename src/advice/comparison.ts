import {
  services,
  type ClusterService,
  type ServiceAvailability,
} from '../verdict/analysis/exact/analysis.ts';
import type { ApiState, Tolerance, ToleranceKind } from '../verdict/analysis/verdict.ts';
import type { Severity } from '../verdict/diagnostics/diagnostic.ts';
import type { Localized, Message } from '../design/model/message.ts';
import type { ComponentKind } from '../design/model/topology.ts';
import type { BetterCase } from '../verdict/statement/dependence.ts';

/** The measures of one design, as plain data that can be sent to and from a worker. */
export interface DesignSummary {
  readonly name: string;
  readonly verdict: Message;
  /** State of the API without any failure. */
  readonly api: ApiState;
  readonly tolerates: Readonly<Record<ToleranceKind, ToleranceFigure | null>>;
  /**
   * One entry per service, in the order of `services`. Null if the analysis exceeded its budget.
   */
  readonly availability: readonly (ServiceAvailability | null)[];
  readonly hosts: number;
  readonly components: Readonly<Record<ComponentKind, number>>;
  readonly diagnostics: Readonly<Record<Severity, number>>;
  /** The result with favourable answers, if the verdict depends on open questions. */
  readonly better: BetterCase | null;
}

/**
 * A tolerance without its counter-example. `tolerated` is a lower bound unless `exhaustive` is set.
 */
export type ToleranceFigure = Pick<Tolerance, 'tolerated' | 'elements' | 'exhaustive'>;

/**
 * The change from the first design to the second. `better` and `worse` need a measure with a clear
 * direction. `different` is a matter of choice, or the direction is unknown.
 */
export type Trend = 'better' | 'worse' | 'different' | 'equal';

export type Measure =
  | { readonly of: 'api' }
  | { readonly of: 'tolerance'; readonly kind: ToleranceKind }
  | { readonly of: 'downtime'; readonly service: ClusterService }
  | { readonly of: 'hosts' }
  | { readonly of: 'components'; readonly kind: ComponentKind }
  | { readonly of: 'diagnostics'; readonly severity: Severity };

/** One measure in both designs. The values are in the summaries. */
export interface ComparisonRow {
  readonly measure: Measure;
  readonly trend: Trend;
}

/** Number of problems that a rule reports in each design. */
export interface ComparedRule {
  readonly rule: string;
  readonly title: Localized;
  /** The highest severity in either design. */
  readonly severity: Severity;
  readonly a: number;
  readonly b: number;
  readonly trend: Trend;
}

export interface DesignComparison {
  readonly a: DesignSummary;
  readonly b: DesignSummary;
  /** Tolerances, downtime, size and problems. Kinds that neither design has are omitted. */
  readonly rows: readonly ComparisonRow[];
  /** Rules with problems in either design, highest severity first. */
  readonly rules: readonly ComparedRule[];
  /**
   * Measures in which the second design has a regression: its availability as drawn, a tolerance,
   * the downtime of a service, or the number of errors.
   */
  readonly regressions: readonly Measure[];
}

/** Returns the availability figures of `service`. Null if the analysis exceeded its budget. */
export function serviceDowntime(
  summary: DesignSummary,
  service: ClusterService,
): ServiceAvailability | null {
  return summary.availability[services.indexOf(service)] ?? null;
}
