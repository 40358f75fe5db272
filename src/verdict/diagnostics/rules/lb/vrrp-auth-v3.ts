import { references } from '../../support/references.ts';
import { ruleOnVip } from '../../support/rule-on.ts';

export const rule = ruleOnVip({
  id: 'lb/vrrp-auth-v3',
  severity: 'warning',
  title: 'VRRP 3 ignores the password',
  says: {
    ignored:
      '“{endpoint}” has a password but uses VRRP 3, which does not support passwords, so keepalived ignores it.',
  },
  why: 'VRRP 3 does not send the password, so setting one gives no protection.',
  remedy:
    'Remove the password. Use unicast peers and firewall rules instead, or sign the advertisements (auth_hmac, in keepalived 2.4 or later).',
  field: 'authentication',
  references: [
    references.vrrp,
    'Measured: keepalived 2.2.7 -t reports that authentication is ignored in version 3',
  ],
  wrong: ({ settings }) => settings.authentication && settings.vrrpVersion === 3,
  fix: { safe: 'Remove the password', patch: { authentication: false } },
});
