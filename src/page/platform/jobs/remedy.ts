import { applyCommand } from '../../../design/commands/apply.ts';
import type { Diagnostic, Fix } from '../../../verdict/diagnostics/diagnostic.ts';
import { indexTopology, type TopologyIndex } from '../../../design/graph/topology-index.ts';
import { sayVerdict } from '../../../verdict/statement/say-verdict.ts';

/** Each attempt takes as long as a verdict. */
const mostTries = 6;
const mostElements = 500;

/**
 * The first fix after which the verdict no longer names the same loss. If there is
 * none, the first after which fewer losses are fatal.
 */
export function remedyOf(index: TopologyIndex, findings: readonly Diagnostic[]): Fix | null {
  const { state, cause, ids } = sayVerdict(index);
  if ((state !== 'fails' && state !== 'down') || index.elements.size > mostElements) return null;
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
  const after = sayVerdict(indexTopology(result.topology));
  if (after.likely === 'survives') return 'all';
  if (after.likely !== 'fails') return 'none';
  if (!after.fatal.some((id) => ids.includes(id))) return 'all';
  return ids.some((id) => !after.fatal.includes(id)) ? 'some' : 'none';
}
