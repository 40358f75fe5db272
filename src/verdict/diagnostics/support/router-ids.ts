import type { RuleContext, RuleFix } from '../rule.ts';
import { vipEndpoints } from '../../../design/graph/load-balancing.ts';

/** The valid VRRP virtual router IDs: one byte, except 0 (RFC 9568, section 5.2.3). */
export const routerIdRange = {
  least: { value: 1, about: { en: 'Lowest virtual router ID' } },
  most: { value: 255, about: { en: 'Highest virtual router ID' } },
} as const;

/** The first virtual router ID that the fix tries, the usual one in keepalived configs. */
const FIRST_PROPOSED = 51;

/** Gives a VIP the next unused virtual router id, from 51 up and then from 1. */
export function unusedRouterIdFix(_vip: unknown, { index }: RuleContext): RuleFix | undefined {
  const used = new Set(vipEndpoints(index).map(({ virtualRouterId }) => virtualRouterId));
  for (let step = 0; step < 255; step += 1) {
    const id = ((FIRST_PROPOSED - 1 + step) % 255) + 1;
    if (used.has(id)) continue;
    return {
      safe: 'Use virtual router ID {id}',
      data: { id },
      patch: { virtualRouterId: id },
    };
  }
  return undefined;
}
