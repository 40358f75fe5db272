import { references } from '../../support/references.ts';
import { ruleOnVip } from '../../support/rule-on.ts';

export const rule = ruleOnVip({
  id: 'lb/nopreempt-master',
  severity: 'error',
  title: 'nopreempt with state MASTER',
  says: {
    cleared:
      '“{endpoint}” starts as MASTER on its first host, so keepalived ignores nopreempt there. When that host recovers from a failure, it takes the VIP back, which interrupts connections a second time.',
  },
  why: 'keepalived supports nopreempt only in state BACKUP. In state MASTER, it logs a warning and ignores the option, so connections are interrupted again each time the host recovers.',
  remedy: 'Start as BACKUP on every host, or let the first host take the VIP back.',
  field: 'initialState',
  references: [
    references.keepalivedConf,
    'Measured: keepalived 2.2.7 -t, "nopreempt will not work with initial state MASTER - clearing"',
  ],
  wrong: ({ settings }) => settings.initialState === 'master' && !settings.preempt,
  fix: {
    safe: 'Start as BACKUP on every host',
    patch: { initialState: 'backup' },
  },
});
