import { hasFault } from '../../../../design/model/provenance/faults.ts';
import {
  secondsToMarkDown,
  loadBalancerSettings,
} from '../../../../design/model/load-balancing/load-balancer-settings.ts';
import { ruleOnFailoverVip } from '../../support/rule-on.ts';
import type { ConfiguredVip } from '../../../conditions/scopes.ts';

const MOST_FAILURES = 1_000;

export const rule = ruleOnFailoverVip({
  id: 'lb/check-too-fast',
  severity: 'warning',
  title: 'VIP fails over before HAProxy reacts',
  says: {
    fast: 'The health check for “{endpoint}” fails after {seconds} s, but HAProxy takes {haproxy} s to remove a failed master. The VIP therefore fails over even when HAProxy could handle the failure alone.',
  },
  why: 'A VIP health check that also tests the masters must be slower than HAProxy’s own checks. Otherwise, every brief master outage triggers a VIP failover and breaks all connections.',
  remedy:
    'Allow more failed checks or use a longer check interval, so that HAProxy reacts before the VIP fails over.',
  field: 'checkFall',
  references: [
    'openshift/machine-config-operator, pull request 2091: https://github.com/openshift/machine-config-operator/pull/2091',
  ],
  wrong: (vip) => {
    const { check, checkInterval, checkFall } = vip.settings;
    const seconds = checkInterval * checkFall;
    const haproxy = haproxyDetectionTime(vip);
    return (
      check === 'backends' &&
      !hasFault(vip.endpoint, 'check-unknown') &&
      seconds <= haproxy && { data: { seconds, haproxy }, on: [vip.endpoint, ...vip.members] }
    );
  },
  fix: (vip) => {
    const checkFall = Math.floor(haproxyDetectionTime(vip) / vip.settings.checkInterval) + 1;
    return (
      checkFall <= MOST_FAILURES && {
        safe: 'Fail over after {checkFall} failed {checkFall|check|checks}',
        data: { checkFall },
        patch: { checkFall },
      }
    );
  },
});

/**
 * Returns the longest check time of the load balancers in seconds. 0 without HAProxy, because only
 * HAProxy checks its masters.
 */
function haproxyDetectionTime({ members }: ConfiguredVip): number {
  return Math.max(
    0,
    ...members
      .filter(({ software }) => software === 'haproxy')
      .map((loadBalancer) => secondsToMarkDown(loadBalancerSettings(loadBalancer))),
  );
}
