import { computeVerdict } from '../../../verdict/analysis/compute-verdict.ts';
import { verdictHeadline } from '../../../verdict/analysis/verdict-sentence.ts';
import type { Verdict } from '../../../verdict/analysis/verdict.ts';
import { applyCommand } from '../../../design/commands/apply.ts';
import type { Diagnostic, Fix } from '../../../verdict/diagnostics/diagnostic.ts';
import { indexTopology, type TopologyIndex } from '../../../design/graph/topology-index.ts';

/** Each attempt takes as long as a verdict. */
const mostTries = 6;
const mostElements = 500;

/**
 * The first fix after which the verdict no longer names the same loss or missing value. If there is
 * none, the first after which fewer losses are fatal.
 */
export function remedyOf(
  index: TopologyIndex,
  verdict: Verdict,
  findings: readonly Diagnostic[],
): Fix | null {
  const headline = verdictHeadline(index, verdict);
  if (headline === undefined || index.elements.size > mostElements) return null;
  const { cause, ids, holds } = headline;
  if (holds) return findings.find(({ rule, fix }) => rule === cause?.rule && fix)?.fix ?? null;
  const isAbout = ({ rule, targets }: Diagnostic): boolean =>
    rule === cause?.rule || targets.some(({ id }) => ids.includes(id));
  const fixes = findings
    .toSorted((a, b) => Number(isAbout(b)) - Number(isAbout(a)))
    .flatMap(({ fix }) => fix ?? []);
  let partial: Fix | null = null;
  for (const fix of fixes.slice(0, mostTries)) {
    const help = helpOf(index, fix, ids);
    if (help === 'all') return fix;
    if (help === 'some') partial ??= fix;
  }
  return partial;
}

/** How many of the fatal losses are survived after a fix. */
function helpOf(
  index: TopologyIndex,
  { label, commands }: Fix,
  ids: readonly string[],
): 'all' | 'some' | 'none' {
  const result = applyCommand(index.topology, { type: 'batch', label, commands });
  if (!result.ok) return 'none';
  const changed = indexTopology(result.topology);
  const headline = verdictHeadline(changed, computeVerdict(changed));
  if (headline === undefined) return 'none';
  if (headline.holds) return 'all';
  // Without any, the API does not work at all.
  if (headline.ids.length === 0) return 'none';
  if (ids.length > 0 && !headline.ids.some((id) => ids.includes(id))) return 'all';
  return headline.ids.length < ids.length ? 'some' : 'none';
}
