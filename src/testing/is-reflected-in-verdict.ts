import { computeVerdict } from '../verdict/analysis/compute-verdict.ts';
import type { Verdict } from '../verdict/analysis/verdict.ts';
import { installBlockersOf } from '../verdict/conditions/refusals.ts';
import { configFaultsOf } from '../verdict/conditions/stops.ts';
import type { Diagnostic } from '../verdict/diagnostics/diagnostic.ts';
import { applyFix } from '../verdict/diagnostics/fix.ts';
import type { Rule } from '../verdict/diagnostics/rule.ts';
import { indexTopology } from '../design/graph/topology-index.ts';
import type { Topology } from '../design/model/topology.ts';

/**
 * Whether the verdict reflects an error that a rule found, as an outage, a refused installation or
 * a lower tolerance. Missing values, and errors for which `apiWorks` gives a reason, are exempt.
 */
export function isReflectedInVerdict(
  { id, apiWorks, lastResort }: Rule,
  design: Topology,
  found: Diagnostic,
): boolean {
  const reason = typeof apiWorks === 'object' ? apiWorks[found.messageId] : apiWorks;
  if (found.severity !== 'error' || reason !== undefined || found.isGap) return true;
  // `lastResort` rules only restate the verdict, so they always agree with it.
  if (lastResort !== undefined) return true;
  const index = indexTopology(design);
  if (configFaultsOf(index).some(({ rule }) => rule === id)) return true;
  if (installBlockersOf(index).some(({ rule }) => rule === id)) return true;
  const verdict = computeVerdict(index);
  if (verdict.intact.api === 'unavailable') return true;
  const solved = found.fix && applyFix(design, found.fix);
  return solved
    ? verdictFingerprint(verdict) !== verdictFingerprint(computeVerdict(indexTopology(solved)))
    : Object.values(verdict.tolerates).some((each) => each?.tolerated === 0);
}

/** A string for comparing verdicts: the tolerances, and the state after each single failure. */
function verdictFingerprint({ intact, tolerates, single }: Verdict): string {
  const tolerated = Object.values(tolerates).map((each) => each?.tolerated);
  const left = [intact, ...single.map(({ state }) => state)].map(
    ({ api, etcd, usableControlPlanes }) =>
      [api, usableControlPlanes.length, ...etcd.map(({ up }) => up)].join(' '),
  );
  return JSON.stringify([tolerated, left.toSorted()]);
}
