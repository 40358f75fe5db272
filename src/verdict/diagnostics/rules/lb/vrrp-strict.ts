import { vrrpStrictConflict } from '../../../conditions/vips.ts';
import { references } from '../../support/references.ts';
import { ruleOnVip } from '../../support/rule-on.ts';

/**
 * Reports `vrrp_strict`, unless the VIP uses IPv4, multicast and VRRP 3. That works, because the
 * bundle adds `accept`.
 */
export const rule = ruleOnVip({
  id: 'lb/vrrp-strict',
  severity: 'error',
  title: 'vrrp_strict does not work here',
  says: {
    unicast:
      '“{endpoint}” uses strict VRRP with unicast peers. Strict mode does not allow unicast. keepalived -t reports that only since version 2.4.',
    deaf: '“{endpoint}” uses strict VRRP 2, so the VIP holder drops every packet sent to the VIP.',
    ipv6: '“{endpoint}” uses strict VRRP with an IPv6 address. keepalived then requires the first address to be link-local.',
  },
  why: 'Strict mode follows the RFCs to the letter. It allows no unicast. A host that does not own the VIP answers on it only with `accept`, which VRRP 2 does not have.',
  remedy: 'Turn strict mode off.',
  field: 'strict',
  references: [
    references.keepalivedConf,
    'Measured: keepalived 2.2.7, strict mode without accept adds packet filter rules that drop what goes to the VIP',
    'Measured: keepalived 2.2.7 -t, "the first IPv6 VIP address must be link local"',
  ],
  wrong: vrrpStrictConflict,
  fix: { safe: 'Turn strict mode off', patch: { strict: false } },
});
