import { vrrpBlocked } from '../../../conditions/vips.ts';
import { allowInFirewallFix } from '../../support/firewalls.ts';
import { references } from '../../support/references.ts';
import { defineRule } from '../../support/rule-on.ts';

export const rule = defineRule({
  ...vrrpBlocked,
  severity: 'error',
  title: 'Firewall between VRRP peers',
  says: {
    blocked:
      'The firewall for “{domain}” blocks VRRP between {inside} and {outside}, so both sides would hold “{endpoint}” at the same time (split brain).',
  },
  why: 'A host that stops receiving VRRP advertisements takes over the VIP. If a firewall drops VRRP (IP protocol 112), both sides take it over, and clients could reach either one.',
  remedy: 'Allow IP protocol 112 between the hosts that share a VIP.',
  references: [
    references.vrrp,
    'Measured: while VRRP was blocked between two hosts, both held the VIP. Afterwards, one did.',
  ],
  fix: (index, _, { targets: [target] }) => allowInFirewallFix(index, target.id, ['vrrp']),
});
