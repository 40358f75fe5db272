import { invalidPriority, priorityLimits } from '../../../conditions/vips.ts';
import type { TopologyIndex } from '../../../../design/graph/topology-index.ts';
import type { LoadBalancer } from '../../../../design/model/topology.ts';
import { references } from '../../support/references.ts';
import { defineRule } from '../../support/rule-on.ts';

const thresholds = {
  owner: {
    value: priorityLimits.owner,
    about: { en: 'Priority reserved for the address owner' },
  },
  highest: { value: priorityLimits.highest, about: { en: 'Highest recommended priority' } },
} as const;

/**
 * Reports a VRRP priority outside 1 to 254. Skips load balancers without a VIP, which run no
 * keepalived.
 */
export const rule = defineRule({
  ...invalidPriority,
  severity: 'error',
  thresholds,
  title: 'Invalid VRRP priority',
  says: {
    owner:
      '“{loadBalancer}” has priority 255, which is reserved for the address owner. A failed health check cannot lower this priority.',
    range:
      '“{loadBalancer}” has priority {priority}. For a VIP that can fail over, keepalived accepts only 1 to 254.',
  },
  why: 'VRRP reserves 255 for the router that owns the address. That router never gives up the address, and keepalived ignores nopreempt on it. Values that do not fit in one byte are rejected.',
  remedy: 'Use priorities from 1 to 250.',
  field: 'priority',
  references: [references.vrrp, references.keepalivedConf],
  fix: (loadBalancer, { index }) => {
    const priority = nearestFreePriority(index, loadBalancer);
    return (
      priority !== undefined && {
        safe: 'Set the priority to {priority}',
        data: { priority },
        patch: { priority },
      }
    );
  },
});

/**
 * Returns the nearest allowed priority that is not used, to keep the order of the load balancers.
 */
function nearestFreePriority(index: TopologyIndex, { priority }: LoadBalancer): number | undefined {
  const used = new Set(index.loadBalancers.map((each) => each.priority));
  const allowed = Array.from({ length: thresholds.highest.value }, (_, i) => i + 1);
  const byNearness = priority >= thresholds.owner.value ? allowed.toReversed() : allowed;
  return byNearness.find((candidate) => !used.has(candidate));
}
