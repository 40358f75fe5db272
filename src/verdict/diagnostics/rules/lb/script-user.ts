import { scriptUserMissing } from '../../../conditions/vips.ts';
import { references } from '../../support/references.ts';
import { ruleOnVip } from '../../support/rule-on.ts';

export const rule = ruleOnVip({
  id: 'lb/script-user',
  severity: 'error',
  title: 'VIP check user may not exist',
  says: {
    user: 'The check for “{endpoint}” runs as “{user}”, which the bundle does not create. If that user is missing, keepalived silently drops the check.',
  },
  why: 'If keepalived cannot find the user, it drops the script but starts anyway. The VIP then never leaves a failed load balancer.',
  remedy:
    'Run the check as root. It only connects to 127.0.0.1, and only root can change it. If your hosts have the user, waive the problem.',
  field: 'checkUser',
  references: [
    references.keepalivedConf,
    'Measured: keepalived 2.2.7 without the user: status 5 of -t, and the daemon runs without the script',
  ],
  wrong: scriptUserMissing,
  fix: {
    safe: 'Run the check as root',
    patch: { checkUser: 'root' },
  },
});
