import { vrrpCheckTimers, vrrpTimers } from '../../../../design/model/default-timers.ts';
import type { VipEndpoint } from '../../../../design/model/topology.ts';
import { vrrpSettings } from '../../../../design/model/load-balancing/vrrp-settings.ts';
import {
  takeoverTimeAfterFailedCheck,
  takeoverTimeAfterSilence,
} from '../../../../design/model/load-balancing/vrrp-takeover-times.ts';
import { ruleOnFailoverVip } from '../../support/rule-on.ts';
import type { ConfiguredVip } from '../../../conditions/scopes.ts';

const thresholds = {
  gap: {
    value: 10,
    unit: 's',
    about: { en: 'Longest VIP outage that does not trigger this rule' },
  },
} as const;

/**
 * Reports a VIP failover that takes more than 10 s. Ignores health checks that never move the VIP,
 * which other rules report.
 */
export const rule = ruleOnFailoverVip({
  id: 'lb/slow-failover',
  severity: 'info',
  thresholds,
  title: 'Slow VIP failover',
  says: {
    silence: 'If the host that holds “{endpoint}” fails, the VIP is down for up to {seconds} s.',
    check:
      'If the load balancer on the VIP holder fails, “{endpoint}” takes up to {seconds} s to fail over.',
  },
  why: 'The API is unreachable until the VIP has failed over. After a host failure, that takes three advertisement intervals plus the skew time. After a load balancer failure, it takes several failed checks plus the failover itself.',
  remedy:
    'Send VRRP advertisements every second, run the health check every two seconds, and fail over after three failed checks.',
  folds: 'installation',
  references: [
    'RFC 9568, section 6.1 (Active_Down_Interval)',
    'Measured with these settings: 3.4 s after a host failed, 6.2 s after HAProxy failed',
  ],
  needs: { slow: (_, vip) => slowestFailover(vip) },
  wrong: (_, { slow: { by, seconds } }) =>
    seconds > thresholds.gap.value && {
      says: by,
      data: { seconds: Math.round(seconds * 10) / 10 },
    },
  fix: (vip) => {
    const patch: Partial<VipEndpoint> = {
      advertInterval: Math.min(vip.settings.advertInterval, vrrpTimers.advertInterval),
      checkInterval: Math.min(vip.settings.checkInterval, vrrpCheckTimers.interval),
      // Keep `checkFall` of a `backends` check, which must stay slower than HAProxy's own checks.
      ...(vip.settings.check === 'backends'
        ? {}
        : { checkFall: Math.min(vip.settings.checkFall, vrrpCheckTimers.fall) }),
    };
    const after = slowestFailover({
      ...vip,
      settings: vrrpSettings({ ...vip.endpoint, ...patch }),
    });
    return (
      after !== undefined &&
      after.seconds <= thresholds.gap.value && {
        suggestion: 'Fail over within {seconds} s',
        data: { seconds: Math.ceil(after.seconds) },
        patch,
      }
    );
  },
});

function slowestFailover({
  settings,
  members: [first, second],
}: ConfiguredVip): { by: 'silence' | 'check'; seconds: number } | undefined {
  if (first === undefined || second === undefined) return undefined;
  const silence = takeoverTimeAfterSilence(settings, second.priority).max;
  const check = takeoverTimeAfterFailedCheck(settings, first.priority, second.priority)?.max ?? 0;
  return check > silence ? { by: 'check', seconds: check } : { by: 'silence', seconds: silence };
}
