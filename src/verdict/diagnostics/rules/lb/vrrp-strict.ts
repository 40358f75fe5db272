import { vrrpStrictConflict } from '../../../conditions/vips.ts';
import { references } from '../../support/references.ts';
import { defineRule } from '../../support/rule-on.ts';

/**
 * Reports `vrrp_strict`, unless the VIP uses IPv4, multicast and VRRP 3. That works, because the
 * bundle adds `accept`.
 */
export const rule = defineRule({
  ...vrrpStrictConflict,
  severity: 'error',
  title: 'vrrp_strict conflicts with other settings',
  says: {
    unicast:
      '“{endpoint}” uses strict VRRP with unicast peers, but strict mode does not allow unicast. Before version 2.4, keepalived -t does not report this conflict.',
    deaf: '“{endpoint}” uses VRRP 2 in strict mode, so the VIP holder drops every packet sent to the VIP.',
    ipv6: '“{endpoint}” uses strict VRRP with an IPv6 address. In strict mode, keepalived requires the first address to be link-local.',
  },
  why: 'Strict mode follows the RFCs to the letter, so it does not allow unicast. It also drops traffic to the VIP unless the host is the address owner or `accept` is set. VRRP 2 does not support `accept`.',
  remedy: 'Turn strict mode off.',
  field: 'strict',
  references: [
    references.keepalivedConf,
    'Measured: keepalived 2.2.7, strict mode without accept adds packet filter rules that drop what goes to the VIP',
    'Measured: keepalived 2.2.7 -t, "the first IPv6 VIP address must be link local"',
  ],
  fix: { safe: 'Turn strict mode off', patch: { strict: false } },
});
