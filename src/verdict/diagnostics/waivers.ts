import type { Waiver } from '../../design/model/topology.ts';
import { waiverOf } from '../../design/model/requirements/waivers.ts';
import type { Diagnostic } from './diagnostic.ts';

/**
 * Returns the waivers that match no problem, because the rule reports none there or does not exist.
 */
export function unusedWaivers(
  waivers: readonly Waiver[],
  diagnostics: readonly Diagnostic[],
): readonly Waiver[] {
  const used = new Set(diagnostics.map((diagnostic) => waiverOf(waivers, diagnostic)));
  return waivers.filter((waiver) => !used.has(waiver));
}
