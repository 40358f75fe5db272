import { scriptUserMissing } from '../../../conditions/vips.ts';
import { references } from '../../support/references.ts';
import { defineRule } from '../../support/rule-on.ts';

export const rule = defineRule({
  ...scriptUserMissing,
  severity: 'error',
  title: 'VIP health check user may not exist',
  says: {
    user: 'The health check for “{endpoint}” runs as the user “{user}”, which the bundle does not create. If that user is missing, keepalived silently drops the check.',
  },
  why: 'If keepalived cannot find the user, it drops the check script but starts anyway. The VIP then does not fail over when the load balancer fails.',
  remedy:
    'Run the check as root. This is safe, because the script only connects to 127.0.0.1 and only root can modify it. If the configured user exists on your hosts, waive this problem instead.',
  field: 'checkUser',
  references: [
    references.keepalivedConf,
    'Measured: keepalived 2.2.7 without the user: status 5 of -t, and the daemon runs without the script',
  ],
  fix: {
    safe: 'Run the check as root',
    patch: { checkUser: 'root' },
  },
});
