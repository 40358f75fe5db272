import type { ClusterService } from '../verdict/analysis/exact/analysis.ts';
import {
  availabilityAndDowntime,
  downtimeText,
} from '../verdict/analysis/exact/availability-text.ts';
import type { ApiState, ToleranceKind } from '../verdict/analysis/verdict.ts';
import type { Severity } from '../verdict/diagnostics/diagnostic.ts';
import { localizedTexts, message, type Localized, type Message } from '../design/model/message.ts';
import type { ComponentKind } from '../design/model/topology.ts';
import {
  serviceDowntime,
  type ComparisonRow,
  type DesignComparison,
  type DesignSummary,
  type Measure,
  type ToleranceFigure,
  type Trend,
} from './comparison.ts';

/** A row of the comparison of two designs, with its display texts. */
export interface DescribedRow {
  readonly measure: Measure;
  readonly name: Localized;
  readonly a: Message;
  readonly b: Message;
  readonly trend: Trend;
  /** The trend. For a downtime also the difference, for example `better (−262 min/year)`. */
  readonly change: Message;
}

const texts = localizedTexts({
  change: '{trend} ({difference})',
  api: 'API when nothing has failed',
  hosts: 'Hosts',
  noneDrawn: 'none drawn',
  tolerated: 'any {tolerated} of {elements}',
  notOne: '0 of {elements}',
  notTheOnly: '0 of 1',
  atLeast: 'at least {tolerated} of {elements}',
  unknown: 'unknown',
  number: '{number}',
});

const apiTexts: Readonly<Record<ApiState, Localized>> = {
  available: { en: 'available' },
  degraded: { en: 'available, no redundancy' },
  partial: { en: 'some requests fail' },
  unavailable: { en: 'unavailable' },
};

const toleranceTexts: Readonly<Record<ToleranceKind, Localized>> = {
  component: { en: 'Component failures tolerated' },
  host: { en: 'Host failures tolerated' },
  hypervisor: { en: 'Hypervisor failures tolerated' },
  rack: { en: 'Rack failures tolerated' },
  power: { en: 'Power domain failures tolerated' },
  switch: { en: 'Switch failures tolerated' },
  storage: { en: 'Storage array failures tolerated' },
  zone: { en: 'Zone failures tolerated' },
  region: { en: 'Region failures tolerated' },
};

export const serviceNames: Readonly<Record<ClusterService, Localized>> = {
  'api-writable': { en: 'API available for reads and writes' },
  'api-readable': { en: 'API available for reads, even if etcd is out of space' },
  controllers: { en: 'Controllers and scheduler available' },
};

const componentTexts: Readonly<Record<ComponentKind, Localized>> = {
  'load-balancer': { en: 'Load balancers' },
  'control-plane': { en: 'Masters' },
  etcd: { en: 'etcd members' },
  worker: { en: 'Workers' },
};

const diagnosticTexts: Readonly<Record<Severity, Localized>> = {
  error: { en: 'Errors' },
  warning: { en: 'Warnings' },
  info: { en: 'Notes' },
};

export const trendNames: Readonly<Record<Trend, Localized>> = {
  better: { en: 'better' },
  worse: { en: 'worse' },
  different: { en: 'different' },
  equal: { en: 'equal' },
};

export function describeComparisonRow(
  { a, b }: DesignComparison,
  row: ComparisonRow,
): DescribedRow {
  const { measure, trend } = row;
  return {
    measure,
    trend,
    name: measureName(measure),
    a: describeValue(measure, a),
    b: describeValue(measure, b),
    change: describeTrend(measure, trend, a, b),
  };
}

function describeTrend(
  measure: Measure,
  trend: Trend,
  a: DesignSummary,
  b: DesignSummary,
): Message {
  const plain = message(trendNames[trend]);
  if (measure.of !== 'downtime' || (trend !== 'better' && trend !== 'worse')) return plain;
  const difference = downtimeDifference(
    (serviceDowntime(b, measure.service)?.own.minutesPerYear ?? 0) -
      (serviceDowntime(a, measure.service)?.own.minutesPerYear ?? 0),
  );
  // The difference is too small to show.
  if (difference === undefined) return plain;
  return message(texts.change, { trend: trendNames[trend], difference });
}

/**
 * Formats a change in downtime with its sign: `−262 min/year`, `+46 s/year`. Undefined for less
 * than a tenth of a second.
 */
export function downtimeDifference(minutes: number): Message | undefined {
  const { text, data } = downtimeText(Math.abs(minutes));
  const number = data?.['number'];
  if (number === undefined || minutes === 0) return undefined;
  return message(text, { ...data, number: `${minutes < 0 ? '−' : '+'}${number}` });
}

export function measureName(measure: Measure): Localized {
  switch (measure.of) {
    case 'api':
      return texts.api;
    case 'tolerance':
      return toleranceTexts[measure.kind];
    case 'downtime':
      return serviceNames[measure.service];
    case 'hosts':
      return texts.hosts;
    case 'components':
      return componentTexts[measure.kind];
    case 'diagnostics':
      return diagnosticTexts[measure.severity];
  }
}

function describeValue(measure: Measure, summary: DesignSummary): Message {
  switch (measure.of) {
    case 'api':
      return message(apiTexts[summary.api]);
    case 'tolerance':
      return describeTolerance(summary.tolerates[measure.kind]);
    case 'downtime': {
      const known = serviceDowntime(summary, measure.service);
      return known === null
        ? message(texts.unknown)
        : availabilityAndDowntime(known.own.unavailability);
    }
    case 'hosts':
      return message(texts.number, { number: summary.hosts });
    case 'components':
      return message(texts.number, { number: summary.components[measure.kind] });
    case 'diagnostics':
      return message(texts.number, { number: summary.diagnostics[measure.severity] });
  }
}

/** Formats a failure tolerance: `any 1 of 3`, `0 of 3`. */
function describeTolerance(figure: ToleranceFigure | null): Message {
  if (figure === null) return message(texts.noneDrawn);
  const { tolerated, elements, exhaustive } = figure;
  if (!exhaustive) return message(texts.atLeast, { tolerated, elements });
  if (tolerated > 0) return message(texts.tolerated, { tolerated, elements });
  return elements === 1 ? message(texts.notTheOnly) : message(texts.notOne, { elements });
}
