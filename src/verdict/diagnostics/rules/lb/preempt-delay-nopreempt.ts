import { preemptDelaySeconds } from '../../../../design/model/load-balancing/vrrp-settings.ts';
import { references } from '../../support/references.ts';
import { ruleOnVip } from '../../support/rule-on.ts';

export const rule = ruleOnVip({
  id: 'lb/preempt-delay-nopreempt',
  severity: 'warning',
  title: 'Preempt delay has no effect',
  says: {
    nopreempt:
      '“{endpoint}” has a preempt delay of {delay} s, but preemption is off, so keepalived ignores the delay.',
    master:
      '“{endpoint}” has a preempt delay of {delay} s, but starts as MASTER, so keepalived ignores the delay.',
  },
  why: 'preempt_delay works only on a host that starts as BACKUP and has preemption turned on.',
  remedy: 'Remove the delay, or start the first host as BACKUP with preemption turned on.',
  field: 'preemptDelay',
  references: [
    references.keepalivedConf,
    'Measured: keepalived 2.2.7 -t, "preempt delay will not work with initial state MASTER - clearing"',
  ],
  wrong: ({ settings }) =>
    settings.preemptDelay > 0 &&
    preemptDelaySeconds(settings) === 0 && {
      says: settings.preempt ? 'master' : 'nopreempt',
      data: { delay: settings.preemptDelay },
    },
  fix: (_vip, _context, { messageId }) =>
    messageId === 'master'
      ? {
          safe: 'Start as BACKUP on every host',
          patch: { initialState: 'backup' },
        }
      : { safe: 'Remove the delay', patch: { preemptDelay: 0 } },
});
