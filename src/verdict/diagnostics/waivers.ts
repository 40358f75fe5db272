import type { Waiver } from '../../design/model/topology.ts';
import { waiverOf } from '../../design/model/waivers.ts';
import type { Diagnostic } from './diagnostic.ts';

/**
 * Returns the waivers that match no problem, because the rule reports none there or does not exist.
 */
export function unusedWaivers(
  waivers: readonly Waiver[],
  findings: readonly Diagnostic[],
): readonly Waiver[] {
  const used = new Set(findings.map((finding) => waiverOf(waivers, finding)));
  return waivers.filter((waiver) => !used.has(waiver));
}
